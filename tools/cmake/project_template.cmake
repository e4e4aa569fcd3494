# Embeds tools/library/new/template in the program, and sets template_source to the generated file.
set(template ${PROJECT_SOURCE_DIR}/tools/library/new/template)
set(template_source ${PROJECT_BINARY_DIR}/project_template.cc)
file(GLOB_RECURSE template_files RELATIVE ${template} CONFIGURE_DEPENDS ${template}/*)
list(FILTER template_files EXCLUDE REGEX "^(build|ordain-failures)")
set(template_entries "")
foreach(path ${template_files})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${template}/${path})
  file(READ ${template}/${path} text)
  string(APPEND template_entries "      {\"${path}\", R\"template(${text})template\"},\n")
endforeach()
file(CONFIGURE OUTPUT ${template_source} @ONLY CONTENT [[
// Written by tools/cmake/project_template.cmake.
#include "tools/library/new/project.h"

std::vector<ordain::ProjectFile> ordain::project_template() {
  return {
@template_entries@  };
}
]])
