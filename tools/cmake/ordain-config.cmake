# find_package(ordain) gives the target ordain::ordain; <ordain/gtest.h> also wants GTest::gtest.
include(CMakeFindDependencyMacro)
find_package(Boost 1.81 QUIET)
if(NOT Boost_FOUND)
  set(ordain_FOUND FALSE)
  set(ordain_NOT_FOUND_MESSAGE
    "Ordain needs the headers of Boost 1.81 or later. On Debian 12, install libboost1.81-dev.")
  return()
endif()
find_dependency(Threads)
include(${CMAKE_CURRENT_LIST_DIR}/ordain-targets.cmake)
