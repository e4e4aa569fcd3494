# Compiles scripts, styles, templates and labs into the program.

# Sets `out` to the file's text as a C++ literal.
function(ordain_literal path out)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${path})
  file(READ ${path} text)
  set(${out} "R\"embedded(${text})embedded\"" PARENT_SCOPE)
endfunction()

# Adds a source file to the layer, with a function ordain::NAME() that returns `value`.
function(ordain_embed layer header type name value)
  string(REGEX MATCH "^(.*)::(.*)$" name ordain::${name})
  set(source ${PROJECT_BINARY_DIR}/embedded/${CMAKE_MATCH_2}.cc)
  file(CONFIGURE OUTPUT ${source} @ONLY CONTENT [[
// Written by tools/cmake/embedded.cmake.
#include <@header@>
namespace @CMAKE_MATCH_1@ {
@type@ @CMAKE_MATCH_2@() { return @value@; }
}
]])
  target_sources(${layer} PRIVATE ${source})
endfunction()

# ordain_embed_text(LAYER NAME PATH...) joins the files' texts.
function(ordain_embed_text layer name)
  set(literals "")
  foreach(path ${ARGN})
    ordain_literal(${path} literal)
    string(APPEND literals " ${literal}")
  endforeach()
  string(STRIP "${literals}" literals)
  ordain_embed(${layer} cstddef "const char*" ${name} "${literals}")
endfunction()

# Appends a JavaScript module to `script`, after those that it imports, unless `joined` lists it. Each
# module becomes a function that returns its exports. It may have only the forms
# `import {a, b} from './x.js';` and `export function|const|class name`, and loses its comment lines.
function(ordain_join_module path)
  if(path IN_LIST joined)
    return()
  endif()
  list(APPEND joined ${path})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${path})
  file(READ ${PROJECT_SOURCE_DIR}/${path} text)
  string(REGEX REPLACE "\n *(//|/\\*\\*|\\*)[^\n]*" "" text "\n${text}")
  cmake_path(GET path PARENT_PATH folder)
  while(text MATCHES "\nimport ({[^}]*}) from '([^']*)'")
    set(line "${CMAKE_MATCH_0}")
    set(names "${CMAKE_MATCH_1}")
    cmake_path(SET other NORMALIZE ${folder}/${CMAKE_MATCH_2})
    ordain_join_module(${other})
    string(MAKE_C_IDENTIFIER ${other} variable)
    string(REPLACE "${line}" "\nconst ${names} = ${variable}" text "${text}")
  endwhile()
  string(REGEX MATCHALL "\nexport [a-z]+ [A-Za-z0-9_]+" exports "${text}")
  list(TRANSFORM exports REPLACE "^.* " "")
  list(JOIN exports ", " exports)
  string(REPLACE "\nexport " "\n" text "${text}")
  string(MAKE_C_IDENTIFIER ${path} variable)
  set(script "${script}const ${variable} = (() => {${text}return {${exports}};\n})();\n" PARENT_SCOPE)
  set(joined ${joined} PARENT_SCOPE)
endfunction()

# Embeds a module and all that it imports as one script, so that a page needs no other file.
function(ordain_embed_script layer name path)
  set(script "")
  set(joined "")
  ordain_join_module(${path})
  ordain_embed(${layer} cstddef "const char*" ${name} "R\"embedded(${script})embedded\"")
endfunction()

# ordain_embed_files(LAYER NAME FOLDER RELATIVE_PATH...)
function(ordain_embed_files layer name folder)
  set(entries "")
  foreach(path ${ARGN})
    ordain_literal(${folder}/${path} literal)
    string(APPEND entries "{\"${path}\", ${literal}},\n")
  endforeach()
  ordain_embed(${layer} tools/library/new/project.h std::vector<ProjectFile> ${name} "{${entries}}")
endfunction()

function(ordain_embed_template name folder)
  file(GLOB_RECURSE paths RELATIVE ${PROJECT_SOURCE_DIR}/${folder} CONFIGURE_DEPENDS ${folder}/*)
  list(FILTER paths EXCLUDE REGEX "^(build|ordain-failures|store|__pycache__)")
  ordain_embed_files(tools_new ${name} ${folder} ${paths})
  set(ordain_set_apart ${ordain_set_apart} ${folder} PARENT_SCOPE)
endfunction()

ordain_embed_text(tools_report report::plots_script tools/report/plots.js)
ordain_embed_text(tools_report report::chart_licence tools/setup/package/notices/chart-js.txt)
ordain_embed_script(tools_report report::pages_script tools/report/pages/pages.js)
ordain_embed_script(tools_report report::state_script tools/report/pages/state.js)
ordain_embed_text(tools_report report::pages_style tools/report/pages/pages.css
  tools/report/pages/states/table.css)
ordain_embed_text(tools_clusters clusters::fetch_script tools/programs/clusters/fetch_packages.sh)
ordain_embed_text(tools_clusters clusters::start_servers_script tools/programs/clusters/start_servers.sh)
ordain_embed_template(project_template tools/library/new/template)
ordain_embed_template(cluster_template tools/library/new/cluster_template)
ordain_embed_template(procfile_template tools/library/new/procfile_template)

# The labs and the grader's scripts, without what building or grading leaves in their folders.
file(GLOB_RECURSE labs RELATIVE ${PROJECT_SOURCE_DIR}/tools CONFIGURE_DEPENDS
  tools/labs/* tools/programs/grader/gradescope/* tools/programs/grader/scripts/*)
list(FILTER labs INCLUDE REGEX "\\.(md|json|py|go|mod|cc|h|sh)$|/run_autograder$")
list(FILTER labs EXCLUDE REGEX "/feedback/|/\\.")
ordain_embed_files(tools_grader grader::embedded_files tools ${labs})
