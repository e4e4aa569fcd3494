# find_package(ordain) gives the target ordain::ordain; <ordain/gtest.h> also wants GTest::gtest.
include(CMakeFindDependencyMacro)
if(POLICY CMP0167)  # CMake's own module also finds a Boost that is only headers
  cmake_policy(SET CMP0167 OLD)
endif()
find_package(Boost 1.81 QUIET)
find_package(ZLIB QUIET)
find_package(LibArchive QUIET)
if(NOT (Boost_FOUND AND ZLIB_FOUND AND LibArchive_FOUND))
  set(ordain_FOUND FALSE)
  set(ordain_NOT_FOUND_MESSAGE "Ordain needs the headers of Boost 1.81 or later, zlib and libarchive. \
On Debian 12, install libboost1.81-dev, zlib1g-dev and libarchive-dev.")
  return()
endif()
find_dependency(Threads)
include(${CMAKE_CURRENT_LIST_DIR}/ordain-targets.cmake)
