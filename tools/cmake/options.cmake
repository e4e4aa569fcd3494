# The options of a build, and their defaults.
option(ORDAIN_WHOLE "`ordain` and the library have programs, labs and sockets; OFF: only the simulator" ON)
set(ORDAIN_PROTOCOLS default CACHE STRING "protocol families to link, such as raft;paxos, or none")
option(ORDAIN_TESTS "build the tests" ${PROJECT_IS_TOP_LEVEL})
option(ORDAIN_TESTS_CLANG "in a build with GCC, compile the tests with Clang, which is faster" OFF)
option(ORDAIN_BENCH "build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(ORDAIN_INSTALL "install the program, and the library for other projects" ${PROJECT_IS_TOP_LEVEL})
option(ORDAIN_FUZZ "build the fuzz targets with libFuzzer, instead of a driver that replays their corpus" OFF)
option(ORDAIN_POSIX_ONLY "use the POSIX fallbacks of sim/platform, even on Linux" OFF)
set(ORDAIN_SANITIZE "" CACHE STRING "the value of -fsanitize=, such as address,undefined")
set(ORDAIN_EDITING "" CACHE STRING "folders or files to leave out of the unity build, such as protocols/raft")
option(ORDAIN_RUN_ONLY "has no effect; the simulator is the smallest build" OFF)

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  if(PROJECT_IS_TOP_LEVEL)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Quick, RelWithDebInfo or Debug" FORCE)
  else()
    message(STATUS "Ordain: no build type, so only Ordain is optimised; "
      "-DCMAKE_BUILD_TYPE=Release optimises your protocol, too")
  endif()
endif()

# An enclosing project builds only what it links or asks for by name.
if(NOT PROJECT_IS_TOP_LEVEL AND NOT ORDAIN_INSTALL AND NOT ORDAIN_TESTS AND NOT ORDAIN_BENCH)
  set_property(DIRECTORY PROPERTY EXCLUDE_FROM_ALL ON)
endif()
