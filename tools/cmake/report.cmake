# Compiles the pages' scripts and style, and the licence of the plotting library, into tools_api.
set(script ${PROJECT_SOURCE_DIR}/tools/report/plots.js)
set(licence ${PROJECT_SOURCE_DIR}/tools/setup/package/notices/chart-js.txt)
set(pages_script ${PROJECT_SOURCE_DIR}/tools/report/pages/pages.js)
set(pages_style ${PROJECT_SOURCE_DIR}/tools/report/pages/pages.css)
foreach(text script licence pages_script pages_style)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${${text}})
  file(READ ${${text}} ${text})
endforeach()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/plot_texts.cc @ONLY CONTENT [[
#include "tools/report/pages/page_parts.h"
#include "tools/report/plot_page.h"
const char* ordain::report::plots_script() { return R"text(@script@)text"; }
const char* ordain::report::chart_licence() { return R"text(@licence@)text"; }
const char* ordain::report::pages_script() { return R"text(@pages_script@)text"; }
const char* ordain::report::pages_style() { return R"text(@pages_style@)text"; }
]])
target_sources(tools_api PRIVATE ${PROJECT_BINARY_DIR}/plot_texts.cc)
set_source_files_properties(${PROJECT_BINARY_DIR}/plot_texts.cc PROPERTIES UNITY_GROUP run)
