# Finds the libraries in any prefix, and passes their headers to every target of this project.
set(ordain_unpacked ${PROJECT_SOURCE_DIR}/build/deps/usr)  # by ./dev, where installing would conflict
set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ON)  # for a project around this one, too
find_package(Threads REQUIRED)
string(FIND "${CMAKE_CXX_COMPILER}" "$ENV{CONDA_PREFIX}/" conda_at)
if(DEFINED ENV{CONDA_PREFIX} AND conda_at EQUAL 0)  # conda's compiler takes conda's libraries
  list(PREPEND CMAKE_PREFIX_PATH $ENV{CONDA_PREFIX})
  list(APPEND CMAKE_IGNORE_PATH /usr/include)  # it does not search there
endif()

if(EXISTS ${ordain_unpacked}/include/boost)
  set(Boost_INCLUDE_DIR ${ordain_unpacked}/include CACHE PATH "" FORCE)
  set(Boost_NO_BOOST_CMAKE ON)
endif()
if(POLICY CMP0167)  # CMake's own module also finds a Boost that is only headers
  cmake_policy(SET CMP0167 OLD)
endif()
find_package(Boost 1.81 REQUIRED)
if(ORDAIN_WASM)  # its compiler searches the system's headers after WASI's, and must not before
  if(EXISTS ${ordain_unpacked}/include)
    include_directories(SYSTEM ${ordain_unpacked}/include)
  endif()
  return()
endif()

find_path(utfcpp_INCLUDE_DIR utf8.h PATH_SUFFIXES . utf8cpp REQUIRED)  # not all ship its CMake files
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_LIST_DIR})
find_package(nlohmann_json 3.10 REQUIRED)
find_package(CLI11 2.1 REQUIRED)
find_package(xxHash REQUIRED)
find_package(fmt 9 REQUIRED)
find_package(ZLIB REQUIRED)
find_package(LibArchive REQUIRED)
# All targets share precompiled headers, so all get the same search path.
foreach(library Boost::headers nlohmann_json::nlohmann_json CLI11::CLI11 xxHash::headers
                fmt::fmt-header-only)
  include_directories(SYSTEM $<TARGET_PROPERTY:${library},INTERFACE_INCLUDE_DIRECTORIES>)
endforeach()
include_directories(SYSTEM ${ZLIB_INCLUDE_DIRS} ${LibArchive_INCLUDE_DIRS} ${utfcpp_INCLUDE_DIR})

# The shared libarchive loads libxml2 and ICU, which cost 2 ms at each start and 30 MB in an
# autograder's archive. Its tar and ZIP writers need only Nettle and zlib, once the linker has
# dropped the other formats. conda and some distributions lack these static libraries.
set(ordain_zlib ZLIB::ZLIB)
set(ordain_libarchive LibArchive::LibArchive)
cmake_path(GET LibArchive_LIBRARY PARENT_PATH folder)
set(static -Wl,--gc-sections ${folder}/libarchive.a ${folder}/libnettle.a ${folder}/libz.a)
set(ordain_has_static_libarchive OFF)
if(PROJECT_IS_TOP_LEVEL)
  try_compile(ordain_has_static_libarchive SOURCE_FROM_CONTENT libarchive.cc [[
    #include <archive.h>
    int main() { return archive_write_set_format_zip(archive_write_new()); }
    ]] CMAKE_FLAGS -DINCLUDE_DIRECTORIES=${LibArchive_INCLUDE_DIR} LINK_LIBRARIES ${static} NO_CACHE)
endif()
if(ordain_has_static_libarchive)
  set(ordain_zlib ${folder}/libz.a)
  set(ordain_libarchive ${static})
endif()
