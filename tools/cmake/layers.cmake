# Targets made from folders. A folder without sources gives a target without objects, so that the
# arrows above it hold from the first header on.

# What nearly every file includes is read once, by the first target, and reused by all others. (That
# each header includes what it needs is checked without this: headers_alone in tests/CMakeLists.txt.)
set(ordain_common_headers
  <algorithm> <array> <compare> <cstdint> <functional> <map> <memory> <optional> <set> <string>
  <string_view> <variant> <vector> <boost/describe.hpp> <boost/mp11.hpp>)
function(ordain_precompile name)
  get_property(first GLOBAL PROPERTY ordain_precompiled)
  if(first)
    target_precompile_headers(${name} REUSE_FROM ${first})
  else()
    target_precompile_headers(${name} PRIVATE ${ordain_common_headers})
    set_property(GLOBAL PROPERTY ordain_precompiled ${name})
  endif()
endfunction()

# ordain_without(LIST PART): removes the files of this part, such as beyond_run, from the list.
function(ordain_without list part)
  foreach(pattern ${ordain_${part}})
    list(FILTER ${list} EXCLUDE REGEX "${pattern}")
  endforeach()
  set(${list} ${${list}} PARENT_SCOPE)
endfunction()

# Gives each part that partial builds leave out its own unit, so that the other units stay the same.
function(ordain_group_by_part name)
  set_source_files_properties(${ARGN} PROPERTIES UNITY_GROUP run)
  foreach(part beyond_run with_sockets with_programs with_labs)
    foreach(pattern ${ordain_${part}})
      set(some ${ARGN})
      list(FILTER some INCLUDE REGEX "${pattern}")
      if(some)
        set_source_files_properties(${some} PROPERTIES UNITY_GROUP ${part})
      endif()
    endforeach()
  endforeach()
  if(name MATCHES "^(sim_check|sim_explore|tools_api|tools_files|tools_report|ordain_lib)$")
    set_target_properties(${name} PROPERTIES UNITY_BUILD_MODE GROUP)
  endif()
endfunction()

function(ordain_library name)
  cmake_parse_arguments(arg "" "" "SOURCES;ON;PRECOMPILE" ${ARGN})
  if(ORDAIN_RUN_ONLY)
    ordain_without(arg_SOURCES beyond_run)
  endif()
  if(NOT ORDAIN_WHOLE)
    ordain_without(arg_SOURCES with_sockets)
  endif()
  if(NOT ordain_programs)
    ordain_without(arg_SOURCES with_programs)
  endif()
  if(NOT ordain_labs)
    ordain_without(arg_SOURCES with_labs)
  endif()
  if(arg_SOURCES)
    add_library(${name} STATIC ${arg_SOURCES})
    ordain_group_by_part(${name} ${arg_SOURCES})
    target_link_libraries(${name} PUBLIC ${arg_ON})
    set_property(GLOBAL APPEND PROPERTY ordain_archived ${name})
    if(arg_PRECOMPILE)
      target_precompile_headers(${name} PRIVATE ${arg_PRECOMPILE})
    else()
      ordain_precompile(${name})
    endif()
  else()
    add_library(${name} INTERFACE)
    target_link_libraries(${name} INTERFACE ${arg_ON})
  endif()
endfunction()

# ordain_layer(NAME FOLDER LAYERS_BELOW...)
function(ordain_layer name folder)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cc)
  if(ORDAIN_WASM)  # a page has no processes
    list(FILTER sources EXCLUDE REGEX "${ordain_beyond_page}")
  endif()
  if(NOT folder MATCHES "/server$")  # a layer of its own: its library takes long to compile
    list(FILTER sources EXCLUDE REGEX "/server/")
  endif()
  ordain_library(${name} SOURCES ${sources} ON ${ARGN})
endfunction()

# Without the shared precompiled header, which would bring the options back that it was made with.
function(ordain_own_options options)
  foreach(name ${ARGN})
    target_compile_options(${name} PRIVATE ${options})
    set_target_properties(${name} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  endforeach()
endfunction()

# Layers that every event passes. GCC stops inlining when a unit has grown by 40 %, which a large one has
# before its hot loops have had their turn.
function(ordain_hot_layers)
  if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND ordain_release)
    ordain_own_options(--param=inline-unit-growth=300 ${ARGN})
  endif()
endfunction()

# Layers that read input or wait for processes and sockets, and are not worth optimising for speed.
function(ordain_cold_layers)
  if(ordain_cold)
    ordain_own_options("${ordain_cold}" ${ARGN})
  endif()
endfunction()

# One target for a folder of protocols/, and one for its registration.cc files, which tell sim/scenario.
function(ordain_protocol protocol)
  set(below sim_check)
  set(tables sim_scenario)
  if(NOT protocol STREQUAL kv)
    list(TRANSFORM protocols_${protocol}_on PREPEND protocols_ OUTPUT_VARIABLE others)
    list(APPEND below protocols_kv ${others})
    list(APPEND tables protocols_kv_registration)
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS protocols/${protocol}/*.cc)
  set(registration "")
  if(protocol STREQUAL maelstrom)  # its messages are JSON trees, which sim/scenario reads
    list(APPEND below sim_scenario)
  endif()
  if(protocol STREQUAL adapter)  # it guards against a library's crashes
    list(APPEND below sim_platform)
  elseif(protocol STREQUAL libraft)  # it uses only the public header
    list(APPEND below protocols_adapter_registration)
  endif()
  if(CMAKE_UNITY_BUILD)  # both would compile all that follows from the protocol's descriptions
    list(APPEND below ${tables})
  else()
    set(registration ${sources})
    list(FILTER registration INCLUDE REGEX "/registration\\.cc$")
    list(FILTER sources EXCLUDE REGEX "/registration\\.cc$")
  endif()
  ordain_library(protocols_${protocol} SOURCES ${sources} ON ${below})
  ordain_library(protocols_${protocol}_registration SOURCES ${registration} ON protocols_${protocol} ${tables})
endfunction()

# ordain_protocols(NAME AT_LEAST FOLDER...): the target that holds protocols/*.cc and links the
# families in ORDAIN_PROTOCOLS. The default is all of them, or without ORDAIN_WHOLE these folders.
function(ordain_protocols name)
  cmake_parse_arguments(arg "" "" AT_LEAST ${ARGN})
  file(GLOB entries RELATIVE ${PROJECT_SOURCE_DIR}/protocols CONFIGURE_DEPENDS protocols/*)
  if(ORDAIN_WASM)  # a page cannot run programs
    list(REMOVE_ITEM entries maelstrom cluster)
  endif()
  if(ORDAIN_WASM)  # or load libraries
    list(REMOVE_ITEM entries adapter libraft)
  endif()
  set(families "")
  foreach(entry ${entries})
    if(IS_DIRECTORY ${PROJECT_SOURCE_DIR}/protocols/${entry})
      ordain_protocol(${entry})
      list(APPEND families ${entry})
    endif()
  endforeach()

  string(REPLACE "," ";" chosen "${ORDAIN_PROTOCOLS}")
  set(definitions "")
  if(NOT chosen STREQUAL default)
    set(pending ${chosen})
    list(REMOVE_ITEM pending none labs)
    set(chosen "")
    while(pending)  # a family brings those that it stands on: it may look them up in the registry
      list(POP_FRONT pending family)
      if(NOT family IN_LIST families)
        list(JOIN families ", " known)
        message(FATAL_ERROR "ORDAIN_PROTOCOLS: there is no family \"${family}\". Use none, or some of: ${known}")
      endif()
      list(APPEND chosen ${family})
      list(APPEND pending ${protocols_${family}_on})
    endwhile()
    list(JOIN chosen "," listed)
    set(definitions "ORDAIN_PROTOCOLS=\"${listed}\"")
  elseif(ORDAIN_WHOLE)
    set(chosen ${families})
  else()
    set(chosen ${arg_AT_LEAST})
  endif()
  list(PREPEND chosen kv)
  list(REMOVE_DUPLICATES chosen)
  list(TRANSFORM chosen REPLACE "(.+)" "protocols_\\1_registration")

  file(GLOB sources CONFIGURE_DEPENDS protocols/*.cc)
  ordain_library(${name} SOURCES ${sources} ON ${chosen} sim_scenario)
  target_compile_definitions(${name} PRIVATE ${definitions})
  if(NOT ORDAIN_WHOLE)
    target_compile_definitions(${name} PRIVATE ORDAIN_NOT_WHOLE)
  endif()
endfunction()

# ordain_program(NAME FOLDER ON LAYERS_BELOW...): the executable, and NAME_lib, everything
# of it but main.cc, for tests.
function(ordain_program name folder)
  cmake_parse_arguments(arg "" "" ON ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cc)
  set(main ${sources})
  list(FILTER main INCLUDE REGEX "/main\\.cc$")
  list(FILTER sources EXCLUDE REGEX "/main\\.cc$")
  # A third of a verb's compilation is CLI11's header: read once, and not worth optimising.
  ordain_library(${name}_lib SOURCES ${sources} ON ${arg_ON}
    PRECOMPILE ${ordain_common_headers} <CLI/CLI.hpp>)
  target_compile_options(${name}_lib PRIVATE ${ordain_cold})
  if(main)
    add_executable(${name} ${main})
    target_link_libraries(${name} PRIVATE ${name}_lib)
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
  endif()
endfunction()

# ordain_module(NAME FOLDER LAYERS_BELOW...): a WebAssembly module, NAME.wasm.
function(ordain_module name folder)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cc)
  add_executable(${name} ${sources})
  target_link_libraries(${name} PRIVATE ${ARGN})
  set_target_properties(${name} PROPERTIES
    RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR} UNITY_BUILD OFF)
endfunction()
