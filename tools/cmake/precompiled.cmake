# Precompiled headers. Layers share one if they use the same headers and the same options, because
# a precompiled header restores the options that it was made with.
#
# headers_alone in tests/CMakeLists.txt, and builds that are not unity builds, check that each file
# includes what it needs.
set(ordain_standard_headers
  <algorithm> <array> <compare> <cstdint> <deque> <functional> <map> <memory> <optional> <set>
  <string> <string_view> <variant> <vector> <boost/describe.hpp> <boost/mp11.hpp>)
set(ordain_engine_headers ${ordain_standard_headers})
if(CMAKE_UNITY_BUILD)
  list(APPEND ordain_engine_headers <sim/run/run.h> <sim/scenario/scenario.h>)
endif()
if(NOT ORDAIN_WASM)
  list(APPEND ordain_engine_headers <chrono> <filesystem> <fstream> <sstream>)
endif()
set(ordain_cli_headers ${ordain_engine_headers} <CLI/CLI.hpp>)

function(ordain_precompile_layers)
  set(groups "")
  foreach(layer ${ordain_layers})
    set(headers standard)
    ordain_layers_below(below ${layer})
    if(tools_cli IN_LIST below AND NOT CMAKE_UNITY_BUILD)  # only then do many units read CLI11
      set(headers cli)
    elseif(sim_scenario IN_LIST below)
      set(headers engine)
    endif()
    get_target_property(options ${layer} COMPILE_OPTIONS)
    string(MD5 group "${headers} ${options}")
    list(APPEND groups ${group})
    list(APPEND layers_${group} ${layer})
    set(headers_${group} ${headers})
  endforeach()

  list(REMOVE_DUPLICATES groups)
  foreach(group ${groups})
    list(LENGTH layers_${group} count)
    if(count GREATER 2 OR headers_${group} STREQUAL cli)  # fewer units do not repay it
      # The lowest layer makes the header, so that the others depend on nothing above them.
      list(POP_FRONT layers_${group} lowest)
      target_precompile_headers(${lowest} PRIVATE ${ordain_${headers_${group}}_headers})
      foreach(layer ${layers_${group}})
        target_precompile_headers(${layer} REUSE_FROM ${lowest})
      endforeach()
    endif()
  endforeach()
endfunction()
