cmake_minimum_required(VERSION 3.25)
include(ordain-location.cmake OPTIONAL)  # where Ordain is on this machine; not committed
project(my_protocol LANGUAGES CXX)

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)  # fuzzing needs an optimised build
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo or Debug" FORCE)
endif()
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# Ordain comes from -DORDAIN_SOURCE=FOLDER, or from the package, build folder or source tree whose
# program wrote this project.
if(NOT ORDAIN_SOURCE)
  find_package(ordain 0.14 CONFIG QUIET HINTS "${ordain_prefix_hint}")
  set(ORDAIN_SOURCE "${ordain_source_hint}")
endif()
if(NOT ordain_FOUND)
  cmake_path(ABSOLUTE_PATH ORDAIN_SOURCE)
  if(NOT EXISTS "${ORDAIN_SOURCE}/tools/library/ordain/version.h")
    if(NOT ordain_DIR)
      message(STATUS "Pass -DCMAKE_PREFIX_PATH=PREFIX for Ordain's package, or -DORDAIN_SOURCE=FOLDER")
    endif()
    find_package(ordain 0.14 CONFIG REQUIRED HINTS "${ordain_prefix_hint}")  # prints the cause
  endif()
  set(ORDAIN_PROTOCOLS raft CACHE STRING "the bundled protocol families to link")
  add_subdirectory("${ORDAIN_SOURCE}" ordain EXCLUDE_FROM_ALL)
endif()

add_library(my_protocol_lib OBJECT src/server.cc src/registration.cc)
target_link_libraries(my_protocol_lib PUBLIC ordain::ordain)
target_compile_options(my_protocol_lib PRIVATE -Wall -Wextra)
# Every build keeps assert(), whose failure violates no_crash, and has line numbers for a debugger.
target_compile_options(my_protocol_lib PUBLIC -UNDEBUG $<$<CONFIG:Release,MinSizeRel>:-g1>)
# Reading an empty std::optional, such as the result of a wait that has timed out, then fails too.
target_compile_definitions(my_protocol_lib PUBLIC _GLIBCXX_ASSERTIONS)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)  # these warnings have false positives in std::string
  target_compile_options(my_protocol_lib PRIVATE
    -Wno-array-bounds -Wno-restrict -Wno-stringop-overflow -Wno-stringop-overread)
endif()

add_executable(my_protocol src/main.cc)
target_link_libraries(my_protocol PRIVATE my_protocol_lib)

# These settings shorten the time from an edit to a run.
target_precompile_headers(my_protocol_lib PRIVATE <ordain/kv.h>)
target_precompile_headers(my_protocol REUSE_FROM my_protocol_lib)
target_compile_options(my_protocol_lib PUBLIC $<$<CONFIG:Release>:-O1>)
include(CheckLinkerFlag)
foreach(linker lld gold)
  check_linker_flag(CXX -fuse-ld=${linker} has_${linker})
  if(has_${linker})
    target_link_options(my_protocol_lib INTERFACE -fuse-ld=${linker})
    break()
  endif()
endforeach()

enable_testing()
add_test(NAME fuzz COMMAND my_protocol fuzz scenarios/swarm.json --runs 200
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})

# ctest builds the tests before it runs them, so an ordinary build links only one program.
find_package(GTest)
if(GTest_FOUND)
  add_executable(my_protocol_test EXCLUDE_FROM_ALL tests/protocol_test.cc)
  target_link_libraries(my_protocol_test PRIVATE my_protocol_lib GTest::gtest_main)
  target_precompile_headers(my_protocol_test PRIVATE <ordain/gtest.h>)
  add_test(NAME build_tests COMMAND ${CMAKE_COMMAND} --build ${CMAKE_BINARY_DIR}
    --config $<CONFIG> --target my_protocol_test)
  add_test(NAME protocol_test COMMAND my_protocol_test WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(build_tests PROPERTIES FIXTURES_SETUP built RUN_SERIAL ON)
  set_tests_properties(protocol_test PROPERTIES FIXTURES_REQUIRED built)
else()
  message(WARNING "tests/protocol_test.cc is left out: install GoogleTest (libgtest-dev)")
endif()
