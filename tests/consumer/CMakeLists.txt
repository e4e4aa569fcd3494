cmake_minimum_required(VERSION 3.25)
project(visits LANGUAGES CXX)

if(ORDAIN_SOURCE)  # a source tree instead of the package
  add_subdirectory(${ORDAIN_SOURCE} ordain EXCLUDE_FROM_ALL)
elseif(ORDAIN_GIT)  # or a git repository
  include(FetchContent)
  set(ORDAIN_GIT_TAG main CACHE STRING "the commit, tag or branch of ORDAIN_GIT")
  FetchContent_Declare(ordain GIT_REPOSITORY ${ORDAIN_GIT} GIT_TAG ${ORDAIN_GIT_TAG})
  FetchContent_MakeAvailable(ordain)
elseif(NOT TARGET ordain::ordain)
  find_package(ordain 0.3 REQUIRED)  # or any later version
endif()
find_package(GTest REQUIRED)

add_library(visits_protocol visits.cc)
target_link_libraries(visits_protocol PUBLIC ordain::ordain)

add_executable(visits main.cc)
target_link_libraries(visits PRIVATE visits_protocol)

enable_testing()
include(GoogleTest)
add_executable(visits_test visits_test.cc)
target_link_libraries(visits_test PRIVATE visits_protocol GTest::gtest)
add_executable(visits_in_process_test in_process_test.cc)
target_link_libraries(visits_in_process_test PRIVATE visits_protocol GTest::gtest_main)
target_compile_definitions(visits_in_process_test PRIVATE VISITS_PROGRAM="$<TARGET_FILE:visits>")
add_dependencies(visits_in_process_test visits)
if(NOT DEFINED ORDAIN_PROTOCOLS OR (ORDAIN_WHOLE AND ORDAIN_PROTOCOLS STREQUAL default))
  add_executable(visits_programs_test programs_test.cc)
  target_link_libraries(visits_programs_test PRIVATE ordain::ordain GTest::gtest_main)
  target_compile_definitions(visits_programs_test PRIVATE VISITS_PROGRAM="$<TARGET_FILE:visits>")
  add_dependencies(visits_programs_test visits)
  set(optional_tests visits_programs_test)
endif()
foreach(tests visits_test visits_in_process_test ${optional_tests})
  gtest_discover_tests(${tests} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
    TEST_PREFIX consumer. DISCOVERY_MODE PRE_TEST PROPERTIES LABELS consumer)
endforeach()
