# Describes the Debian package and the tarball. Build the target ordain_packed, then run cpack.

# The tarball's program: the same objects with the C++ runtime inside. A glibc after 2.36 gives
# common functions such as strtol new symbol versions, so such a glibc is linked in, too.
execute_process(COMMAND getconf GNU_LIBC_VERSION OUTPUT_VARIABLE glibc ERROR_QUIET)
set(too_new ON)
if(glibc MATCHES "glibc ([0-9.]+)" AND CMAKE_MATCH_1 VERSION_LESS_EQUAL 2.36)
  set(too_new OFF)
endif()
option(ORDAIN_STATIC_GLIBC "link the tarball's program fully statically; default: after glibc 2.36" ${too_new})
add_executable(ordain_portable EXCLUDE_FROM_ALL $<TARGET_OBJECTS:ordain_main>)
set_target_properties(ordain_portable PROPERTIES UNITY_BUILD OFF LINKER_LANGUAGE CXX)
target_link_libraries(ordain_portable PRIVATE ordain_lib)
if(ORDAIN_STATIC_GLIBC)
  target_link_options(ordain_portable PRIVATE -s -static)
else()
  target_sources(ordain_portable PRIVATE tools/setup/package/arc4random.cc)
  target_link_options(ordain_portable PRIVATE -s -static-libstdc++ -static-libgcc)
endif()
if(ordain_has_libdw)
  set(CPACK_DEBIAN_PACKAGE_RECOMMENDS libdw1)
endif()
add_custom_target(ordain_packed DEPENDS ordain ordain_archive ordain_portable)

# The maintainer is the packager, named as Debian's tools expect, or else the last committer.
execute_process(COMMAND git -C ${PROJECT_SOURCE_DIR} log -1 "--format=%cn <%ce>"
  OUTPUT_VARIABLE CPACK_PACKAGE_CONTACT ERROR_QUIET OUTPUT_STRIP_TRAILING_WHITESPACE)
if(DEFINED ENV{DEBFULLNAME} AND DEFINED ENV{DEBEMAIL})
  set(CPACK_PACKAGE_CONTACT "$ENV{DEBFULLNAME} <$ENV{DEBEMAIL}>")
elseif(NOT CPACK_PACKAGE_CONTACT)
  set(CPACK_PACKAGE_CONTACT "The Ordain authors <unknown@ordain.invalid>")
endif()

set(processor ${CMAKE_SYSTEM_PROCESSOR})  # the tarball's name says if it needs more than that
get_directory_property(options COMPILE_OPTIONS)
if(options MATCHES "-march=([^;]+)")
  set(processor ${CMAKE_MATCH_1})
endif()

set(CPACK_GENERATOR DEB TGZ)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_PACKAGE_FILE_NAME ordain-${PROJECT_VERSION}-linux-${processor})
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulation testing for distributed systems")
set(CPACK_PACKAGE_DESCRIPTION "Ordain runs protocols such as Raft and Paxos under faults, from a seed,
and checks their safety and liveness. This package has the program, the
explorer, scenarios, documents, and the library for custom protocols.")
set(CPACK_STRIP_FILES ON)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/finish.cmake)
set(CPACK_ORDAIN_SOURCE ${PROJECT_SOURCE_DIR})
set(CPACK_ORDAIN_PORTABLE ${PROJECT_BINARY_DIR}/ordain_portable)
set(CPACK_ORDAIN_STATIC_GLIBC ${ORDAIN_STATIC_GLIBC})
set(CPACK_ORDAIN_STATIC_LIBARCHIVE ${ordain_has_static_libarchive})
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_RELEASE 1)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
# For writing protocols, and for tests/cases/run. Debian 12 needs the versioned Boost package.
set(CPACK_DEBIAN_PACKAGE_SUGGESTS
  "cmake (>= 3.25), g++ (>= 4:12), libboost-dev (>= 1.81) | libboost1.81-dev"
  "libarchive-dev, zlib1g-dev, libgtest-dev, libraft2, python3")
list(JOIN CPACK_DEBIAN_PACKAGE_SUGGESTS ", " CPACK_DEBIAN_PACKAGE_SUGGESTS)
include(CPack)
