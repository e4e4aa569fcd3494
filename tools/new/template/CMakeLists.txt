cmake_minimum_required(VERSION 3.25)
project(my_protocol LANGUAGES CXX)

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)  # fuzzing needs an optimised build
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo or Debug" FORCE)
endif()
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

# Ordain comes from -DORDAIN_SOURCE=FOLDER, an installed package, or the source tree whose program
# wrote this project. ordain-location.cmake says where that program was, and is not committed.
include(${PROJECT_SOURCE_DIR}/ordain-location.cmake OPTIONAL)
if(NOT ORDAIN_SOURCE)
  find_package(ordain 0.6 CONFIG QUIET HINTS "${ordain_prefix_hint}")
  set(ORDAIN_SOURCE "${ordain_source_hint}")
endif()
if(NOT ordain_FOUND)
  cmake_path(ABSOLUTE_PATH ORDAIN_SOURCE)
  if(NOT EXISTS "${ORDAIN_SOURCE}/tools/library/ordain/version.h")
    message(STATUS "Pass -DCMAKE_PREFIX_PATH=PREFIX for Ordain's package, or -DORDAIN_SOURCE=FOLDER")
    find_package(ordain 0.6 CONFIG REQUIRED HINTS "${ordain_prefix_hint}")  # prints the cause
  endif()
  set(ORDAIN_PROTOCOLS raft CACHE STRING "the bundled protocol families to link")
  add_subdirectory("${ORDAIN_SOURCE}" ordain EXCLUDE_FROM_ALL)
endif()

add_library(my_protocol_lib OBJECT src/server.cc src/registration.cc)
target_link_libraries(my_protocol_lib PUBLIC ordain::ordain)
target_compile_options(my_protocol_lib PRIVATE -Wall -Wextra)
target_precompile_headers(my_protocol_lib PRIVATE <ordain/kv.h>)

add_executable(my_protocol src/main.cc)
target_link_libraries(my_protocol PRIVATE my_protocol_lib)

enable_testing()
add_test(NAME fuzz COMMAND my_protocol fuzz scenarios/swarm.json --runs 200
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})

find_package(GTest)
if(GTest_FOUND)
  include(GoogleTest)
  add_executable(my_protocol_test tests/protocol_test.cc)
  target_link_libraries(my_protocol_test PRIVATE my_protocol_lib GTest::gtest_main)
  gtest_discover_tests(my_protocol_test WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    DISCOVERY_MODE PRE_TEST)
else()
  message(WARNING "tests/protocol_test.cc is left out: install GoogleTest (libgtest-dev)")
endif()
