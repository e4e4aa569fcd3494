# The target `ordain::ordain` for add_subdirectory and FetchContent, and the program's version text.
if(NOT ORDAIN_RUN_ONLY)
  include(${CMAKE_CURRENT_LIST_DIR}/project_template.cmake)
  ordain_library(tools_new SOURCES tools/library/new/project.cc ${template_source} ON tools_api)
  target_link_libraries(ordain_lib PUBLIC tools_new)
endif()

# The code of the public headers that the program itself does not need.
ordain_library(library_support SOURCES tools/library/authoring.cc tools/library/script.cc ON ordain_lib)
set_target_properties(library_support PROPERTIES UNITY_BUILD OFF EXCLUDE_FROM_ALL ON)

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

# The program says which commit it was built from. Asked anew in each build, but written where it has
# changed, and part of the program alone: no test is linked again for it.
set(built_from ${PROJECT_BINARY_DIR}/built_from.cc)
add_custom_target(ordain_built_from BYPRODUCTS ${built_from}
  COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUT=${built_from}
    -D "COMPILER=${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" -D TYPE=${CMAKE_BUILD_TYPE}
    -P ${PROJECT_SOURCE_DIR}/tools/cmake/built_from.cmake)
target_sources(ordain PRIVATE ${built_from})
add_dependencies(ordain ordain_built_from)
