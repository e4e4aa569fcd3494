# The target `ordain::ordain`: for add_subdirectory and FetchContent, and as one archive for
# find_package, from an installation or from this build folder.
include(CMakePackageConfigHelpers)

# The code of the public headers that the program itself does not need.
ordain_layer(library_support tools/library ordain_lib tools_authoring)
set_target_properties(library_support PROPERTIES UNITY_BUILD OFF)

add_library(ordain_library INTERFACE)
add_library(ordain::ordain ALIAS ordain_library)
set(system "")
if(NOT PROJECT_IS_TOP_LEVEL)  # as when it is installed: a consumer's warnings skip Ordain's headers
  set(system SYSTEM)
  target_compile_definitions(ordain_library INTERFACE ORDAIN_DATA_FOLDER="${PROJECT_SOURCE_DIR}/build")
endif()
target_include_directories(ordain_library ${system} INTERFACE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tools/library)
target_compile_features(ordain_library INTERFACE cxx_std_20)
target_link_libraries(ordain_library INTERFACE library_support Boost::headers Threads::Threads)
if(NOT ORDAIN_WHOLE)
  target_compile_definitions(ordain_library INTERFACE ORDAIN_NOT_WHOLE)
endif()

set(ordain_top_layers library_support ${ordain_cli} protocols)
add_library(ordain_archive STATIC EXCLUDE_FROM_ALL)  # ordain_finish_layers adds their objects
set_target_properties(ordain_archive PROPERTIES OUTPUT_NAME ordain EXPORT_NAME ordain LINKER_LANGUAGE CXX)
target_compile_features(ordain_archive INTERFACE cxx_std_20)
target_link_libraries(ordain_archive INTERFACE Boost::headers Threads::Threads ${CMAKE_DL_LIBS}
  ZLIB::ZLIB LibArchive::LibArchive)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/ordain-config-version.cmake
  VERSION ${ordain_version} COMPATIBILITY AnyNewerVersion)

# A project of `ordain new` links the build folder whose program wrote it.
if(PROJECT_IS_TOP_LEVEL AND NOT ORDAIN_SANITIZE AND NOT CMAKE_CROSSCOMPILING)
  target_include_directories(ordain_archive INTERFACE
    "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR};${PROJECT_SOURCE_DIR}/tools/library>")
  target_compile_definitions(ordain_archive INTERFACE
    "$<BUILD_INTERFACE:ORDAIN_DATA_FOLDER=\"${PROJECT_SOURCE_DIR}/build\">")
  export(TARGETS ordain_archive NAMESPACE ordain:: FILE ordain-targets.cmake)
  configure_file(tools/cmake/build_folder_config.cmake.in ordain-config.cmake @ONLY)
  configure_file(tools/cmake/build_folder_location.cmake.in ordain-location.cmake @ONLY)
endif()
