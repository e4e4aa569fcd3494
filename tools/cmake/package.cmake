# What others use: the library `ordain::ordain`, by add_subdirectory or FetchContent as it is here, by
# find_package(ordain) as it is installed; and the program with all that it needs beside it.
option(ORDAIN_INSTALL "install the program, and the library for other projects" ${PROJECT_IS_TOP_LEVEL})

add_library(ordain_library INTERFACE)
add_library(ordain::ordain ALIAS ordain_library)
target_include_directories(ordain_library INTERFACE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tools/library)
target_compile_features(ordain_library INTERFACE cxx_std_20)
target_link_libraries(ordain_library INTERFACE ordain_lib Boost::headers Threads::Threads)

# The program says which commit it was built from. Asked anew in each build, but written where it has
# changed, and part of the program alone: no test is linked again for it.
set(built_from ${PROJECT_BINARY_DIR}/built_from.cc)
add_custom_target(ordain_built_from BYPRODUCTS ${built_from}
  COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUT=${built_from}
    -D "COMPILER=${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" -D TYPE=${CMAKE_BUILD_TYPE}
    -P ${PROJECT_SOURCE_DIR}/tools/cmake/built_from.cmake)
target_sources(ordain PRIVATE ${built_from})
add_dependencies(ordain ordain_built_from)

if(NOT ORDAIN_INSTALL)
  return()
endif()

include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# One archive of all layers and protocols: whoever links it need not know them.
get_property(layers GLOBAL PROPERTY ordain_archived)
list(TRANSFORM layers REPLACE "(.+)" "$<TARGET_OBJECTS:\\1>")
add_library(ordain_archive STATIC ${layers})
set_target_properties(ordain_archive PROPERTIES OUTPUT_NAME ordain EXPORT_NAME ordain LINKER_LANGUAGE CXX)
target_compile_features(ordain_archive INTERFACE cxx_std_20)
target_link_libraries(ordain_archive INTERFACE Boost::headers Threads::Threads)

set(headers ${CMAKE_INSTALL_INCLUDEDIR}/ordain)  # as in the source tree, below one folder
install(TARGETS ordain RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(TARGETS ordain_archive EXPORT ordain ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
  INCLUDES DESTINATION ${headers})
install(DIRECTORY tools/library/ordain sim protocols DESTINATION ${headers} FILES_MATCHING PATTERN "*.h")
install(FILES tools/cli/program.h tools/cli/typed_command.h DESTINATION ${headers}/tools/cli)

set(config ${CMAKE_INSTALL_LIBDIR}/cmake/ordain)
install(EXPORT ordain NAMESPACE ordain:: FILE ordain-targets.cmake DESTINATION ${config})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/ordain-config-version.cmake
  VERSION ${PROJECT_VERSION} COMPATIBILITY AnyNewerVersion)
install(FILES tools/cmake/ordain-config.cmake ${PROJECT_BINARY_DIR}/ordain-config-version.cmake
  DESTINATION ${config})

set(share ${CMAKE_INSTALL_DATADIR}/ordain)
install(DIRECTORY scenarios DESTINATION ${share})
install(DIRECTORY build/page/site/ DESTINATION ${share}/page OPTIONAL)

# The documents lie to each other as in the source tree, so that their links lead somewhere; with them
# the projects and scripts that they speak of.
file(GLOB_RECURSE texts RELATIVE ${PROJECT_SOURCE_DIR} sim/*.md protocols/*.md tools/*.md)
list(FILTER texts EXCLUDE REGEX node_modules)
foreach(text README.md LICENSE CHANGELOG.md CONTRIBUTING.md ${texts})
  cmake_path(GET text PARENT_PATH folder)
  install(FILES ${text} DESTINATION ${CMAKE_INSTALL_DOCDIR}/${folder})
endforeach()
install(PROGRAMS tools/campaign/slurm.sh DESTINATION ${CMAKE_INSTALL_DOCDIR}/tools/campaign)
install(DIRECTORY tests/consumer tests/guide DESTINATION ${CMAKE_INSTALL_DOCDIR}/tests)
install(CODE "file(CREATE_LINK ../../ordain/scenarios
  \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_DOCDIR}/scenarios\" SYMBOLIC)")

# What shells and man know of it. The pages are what --help says.
install(FILES tools/completion/ordain.bash RENAME ordain
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES tools/completion/_ordain DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions)
install(FILES tools/completion/ordain.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
find_program(HELP2MAN help2man)
if(HELP2MAN)
  foreach(verb "" run replay explore fuzz merge shrink list validate check serve live)
    string(JOIN "-" page ordain ${verb})
    add_custom_command(OUTPUT ${page}.1 DEPENDS ordain VERBATIM
      COMMAND ${HELP2MAN} --no-info --no-discard-stderr --version-string=${PROJECT_VERSION}
        --name "a deterministic simulator of distributed systems" --output ${page}.1
        "$<TARGET_FILE:ordain> ${verb}")
    list(APPEND pages ${PROJECT_BINARY_DIR}/${page}.1)
  endforeach()
  add_custom_target(ordain_manual ALL DEPENDS ${pages})
  install(FILES ${pages} DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "Ordain <ordain@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulator of distributed systems")
set(CPACK_PACKAGE_DESCRIPTION "Runs protocols such as Raft and Paxos under faults, from a seed, and judges them.
 With the headers and the library for protocols of one's own.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# For who writes protocols; who only runs scenarios needs none of it.
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "cmake, g++, libboost1.81-dev, libgtest-dev")
include(CPack)
