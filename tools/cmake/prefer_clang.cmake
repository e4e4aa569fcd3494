# The toolchain of the presets `quick` and `release`: $CXX, or else Clang, or else the system's
# compiler. Clang compiles Ordain much faster than GCC, and its optimised code is as fast.
if(NOT CMAKE_CXX_COMPILER AND "$ENV{CXX}" STREQUAL "")
  execute_process(COMMAND clang++ -dumpversion OUTPUT_VARIABLE clang_version ERROR_QUIET)
  if(clang_version VERSION_GREATER_EQUAL 14)
    set(ENV{CXX} clang++)
  endif()
endif()
