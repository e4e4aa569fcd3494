# The toolchain of the preset `quick`: $CXX, or else Clang, which compiles unoptimised code fastest,
# or else the system's compiler.
if(NOT CMAKE_CXX_COMPILER AND "$ENV{CXX}" STREQUAL "")
  execute_process(COMMAND clang++ -dumpversion OUTPUT_VARIABLE clang_version ERROR_QUIET)
  if(clang_version VERSION_GREATER_EQUAL 14)
    set(ENV{CXX} clang++)
  endif()
endif()
