# Compiles the script of the pages with plots, and the licence of their library, into tools_api.
set(script ${PROJECT_SOURCE_DIR}/tools/report/plots.js)
set(licence ${PROJECT_SOURCE_DIR}/tools/setup/package/notices/chart-js.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script} ${licence})
file(READ ${script} script)
file(READ ${licence} licence)
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/plot_texts.cc @ONLY CONTENT [[
#include "tools/report/plot_page.h"
const char* ordain::report::plots_script() { return R"text(@script@)text"; }
const char* ordain::report::chart_licence() { return R"text(@licence@)text"; }
]])
target_sources(tools_api PRIVATE ${PROJECT_BINARY_DIR}/plot_texts.cc)
set_source_files_properties(${PROJECT_BINARY_DIR}/plot_texts.cc PROPERTIES UNITY_GROUP run)
