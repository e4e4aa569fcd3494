# Installs the program, the library for find_package(ordain), and the files that the documents name.
include(GNUInstallDirs)

set_target_properties(ordain_archive PROPERTIES EXCLUDE_FROM_ALL OFF)
target_compile_definitions(ordain_archive INTERFACE
  "$<INSTALL_INTERFACE:ORDAIN_DATA_FOLDER=\"$<INSTALL_PREFIX>/${CMAKE_INSTALL_DATADIR}/ordain\">")

set(headers ${CMAKE_INSTALL_INCLUDEDIR}/ordain)  # as in the source tree, below one folder
install(TARGETS ordain RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(TARGETS ordain_archive EXPORT ordain ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
  INCLUDES DESTINATION ${headers})

set(config ${CMAKE_INSTALL_LIBDIR}/cmake/ordain)
install(EXPORT ordain NAMESPACE ordain:: FILE ordain-targets.cmake DESTINATION ${config})
install(FILES tools/cmake/ordain-config.cmake ${PROJECT_BINARY_DIR}/ordain-config-version.cmake
  DESTINATION ${config})

install(DIRECTORY build/page/site/ DESTINATION ${CMAKE_INSTALL_DATADIR}/ordain/page OPTIONAL)
foreach(prefix /usr ${ordain_unpacked})  # Chart.js, for --report
  install(FILES ${prefix}/share/javascript/chart.js/chart.min.js
    DESTINATION ${CMAKE_INSTALL_DATADIR}/ordain OPTIONAL)
endforeach()
install(FILES tools/completion/ordain.bash RENAME ordain
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES tools/completion/_ordain DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions)
install(FILES tools/completion/ordain.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)

# Headers, documents, scenarios, notices and man pages are found or made when installing, so building
# costs nothing.
install(CODE "
  set(source [[${PROJECT_SOURCE_DIR}]])
  set(scratch [[${PROJECT_BINARY_DIR}/installed]])
  set(program [[$<TARGET_FILE:ordain>]])
  set(headers [[${headers}]])
  set(data [[${CMAKE_INSTALL_DATADIR}/ordain]])
  set(documents [[${CMAKE_INSTALL_DOCDIR}]])
  set(manuals [[${CMAKE_INSTALL_MANDIR}/man1]])")
install(SCRIPT tools/setup/package/headers.cmake)
install(SCRIPT tools/setup/package/documents.cmake)

if(PROJECT_IS_TOP_LEVEL AND CMAKE_SYSTEM_NAME STREQUAL Linux)
  include(tools/setup/package/cpack.cmake)
endif()
