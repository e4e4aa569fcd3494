# Precompiled headers. Layers share one if they use the same headers and the same options, because
# a precompiled header restores the options that it was made with.
#
# headers_alone in tests/CMakeLists.txt, and builds that are not unity builds, check that each file
# includes what it needs.
set(ordain_standard_headers
  <algorithm> <array> <compare> <cstdint> <deque> <functional> <map> <memory> <optional> <set>
  <string> <string_view> <variant> <vector> <boost/describe.hpp> <boost/mp11.hpp>)
set(ordain_protocol_headers ${ordain_standard_headers})
set(ordain_engine_headers ${ordain_standard_headers})
if(CMAKE_UNITY_BUILD)
  # Few protocols include the world or the run, so an edit of those must not compile the others.
  list(APPEND ordain_protocol_headers <sim/scenario/protocol.h>)
  list(APPEND ordain_engine_headers <sim/run/run.h> <sim/scenario/scenario.h>)
endif()
if(NOT ORDAIN_WASM)
  list(APPEND ordain_engine_headers <chrono> <filesystem> <fstream> <sstream>)
endif()
set(ordain_cli_headers ${ordain_engine_headers} <CLI/CLI.hpp>)

# Sets `out` to the name of the layer's list, which the layer may declare in LAYER_headers.
function(ordain_headers_of layer out)
  ordain_layers_below(below ${layer})
  if(${layer}_headers)
    set(${out} ${${layer}_headers} PARENT_SCOPE)
  elseif(tools_cli IN_LIST below AND NOT CMAKE_UNITY_BUILD)  # only then do many units read CLI11
    set(${out} cli PARENT_SCOPE)
  elseif(sim_scenario IN_LIST below)
    set(${out} engine PARENT_SCOPE)
  else()
    set(${out} standard PARENT_SCOPE)
  endif()
endfunction()

function(ordain_precompile_layers)
  set(libraries "")
  foreach(layer ${ordain_layers})
    set(library ${${layer}_library})
    list(APPEND libraries ${library})
    ordain_headers_of(${layer} headers_${library})  # merged layers get those of the highest
    if(${layer}_is_edited)
      set(${library}_is_edited ON)
    endif()
  endforeach()
  list(REMOVE_DUPLICATES libraries)

  set(groups "")
  foreach(library ${libraries})
    get_target_property(options ${library} COMPILE_OPTIONS)
    string(MD5 group "${headers_${library}} ${options}")
    list(APPEND groups ${group})
    list(APPEND libraries_${group} ${library})
    if(${library}_is_edited OR headers_${library} STREQUAL cli)
      set(compiles_often_${group} ON)
    endif()
  endforeach()

  list(REMOVE_DUPLICATES groups)
  foreach(group ${groups})
    list(LENGTH libraries_${group} count)
    if(count GREATER 2 OR compiles_often_${group})  # fewer units do not repay it
      # The lowest library makes the header, so that the others depend on nothing above them.
      list(POP_FRONT libraries_${group} lowest)
      target_precompile_headers(${lowest} PRIVATE ${ordain_${headers_${lowest}}_headers})
      foreach(library ${libraries_${group}})
        target_precompile_headers(${library} REUSE_FROM ${lowest})
      endforeach()
    endif()
  endforeach()
endfunction()
