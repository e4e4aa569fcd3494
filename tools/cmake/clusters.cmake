# Embeds the script that fetches a cluster file's packages.
set(script ${PROJECT_SOURCE_DIR}/tools/programs/clusters/fetch_packages.sh)
set(script_source ${PROJECT_BINARY_DIR}/fetch_script.cc)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
file(READ ${script} text)
file(CONFIGURE OUTPUT ${script_source} @ONLY CONTENT [[
// Written by tools/cmake/clusters.cmake.
namespace ordain::clusters {
const char* fetch_script() { return R"script(@text@)script"; }
}
]])
target_sources(tools_clusters PRIVATE ${script_source})
set_source_files_properties(${script_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
