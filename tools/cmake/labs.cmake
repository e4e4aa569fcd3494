# The grader, with the labs and the Gradescope scripts embedded. Solutions are in tests/, not here.
set(embedded_source ${PROJECT_BINARY_DIR}/embedded_labs.cc)
file(GLOB_RECURSE embedded RELATIVE ${PROJECT_SOURCE_DIR}/tools CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/tools/labs/* ${PROJECT_SOURCE_DIR}/tools/programs/grader/gradescope/*
  ${PROJECT_SOURCE_DIR}/tools/programs/grader/scripts/*)
# Whatever building or grading in these folders leaves behind stays out.
list(FILTER embedded INCLUDE REGEX "\\.(md|json|py|go|mod|cc|h|sh)$|/run_autograder$")
list(FILTER embedded EXCLUDE REGEX "/feedback/|/\\.")
set(embedded_entries "")
foreach(path ${embedded})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tools/${path})
  file(READ ${PROJECT_SOURCE_DIR}/tools/${path} text)
  string(APPEND embedded_entries "      {\"${path}\", R\"embedded(${text})embedded\"},\n")
endforeach()
file(CONFIGURE OUTPUT ${embedded_source} @ONLY CONTENT [[
// Written by tools/cmake/labs.cmake.
#include "tools/programs/grader/bundled_labs.h"

std::vector<ordain::ProjectFile> ordain::grader::embedded_files() {
  return {
@embedded_entries@  };
}
]])
ordain_layer(tools_grader tools/programs/grader tools_clusters tools_new)
target_sources(tools_grader PRIVATE ${embedded_source})
set_source_files_properties(${embedded_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(ordain_lib PUBLIC tools_grader)
set_property(SOURCE tools/cli/subcommands.cc APPEND PROPERTY COMPILE_DEFINITIONS ORDAIN_LABS)
ordain_cold_layers(tools_grader tools_new)
