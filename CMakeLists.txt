# One target a layer, linked along the layers' arrows and no other way; tests/tidy checks that the
# includes keep to the same arrows. Sources are found by folder, so a new file needs no edit here.
cmake_minimum_required(VERSION 3.25)
if(CMAKE_CURRENT_SOURCE_DIR MATCHES "[[]")  # file(GLOB) would take it for a pattern
  message(FATAL_ERROR "Ordain cannot be built in a folder with \"[\" in its path. Move the source.")
endif()
file(STRINGS tools/library/ordain/version.h version REGEX "^#define ORDAIN_VERSION_[A-Z]+ ")
list(TRANSFORM version REPLACE ".* " "")
list(JOIN version . version)
if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  project(ordain VERSION ${version} LANGUAGES CXX)
else()  # an enclosing project without a version would get this one as CMAKE_PROJECT_VERSION
  project(ordain LANGUAGES CXX)
  set(PROJECT_VERSION ${version})
endif()

option(ORDAIN_TESTS "build the tests" ${PROJECT_IS_TOP_LEVEL})
option(ORDAIN_BENCH "build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(ORDAIN_WHOLE "build all protocols and subcommands; OFF: only ping and Raft, without `serve` and `live`" ON)
option(ORDAIN_RUN_ONLY "with ORDAIN_WHOLE=OFF and its default protocols: no subcommand but `run`" OFF)
set(ORDAIN_PROTOCOLS default CACHE STRING "protocol families to link, such as raft;paxos, or none; default: set by ORDAIN_WHOLE")
option(ORDAIN_INSTALL "install the program, and the library for other projects" ${PROJECT_IS_TOP_LEVEL})
option(ORDAIN_FUZZ "build the fuzz targets with libFuzzer, instead of a driver that replays their corpus" OFF)
option(ORDAIN_POSIX_ONLY "use the POSIX fallbacks of sim/platform, even on Linux" OFF)
set(ORDAIN_SANITIZE "" CACHE STRING "the value of -fsanitize=, such as address,undefined")

include(tools/cmake/options.cmake)
if(NOT PROJECT_IS_TOP_LEVEL)
  include(tools/cmake/subproject.cmake)
endif()
include(tools/cmake/dependencies.cmake)
include(tools/cmake/layers.cmake)
include(tools/cmake/precompiled.cmake)

set(ordain_has_runner OFF)
if("${CMAKE_SYSTEM_NAME} ${CMAKE_SYSTEM_PROCESSOR}" MATCHES "^Linux (x86_64|aarch64)$")
  set(ordain_has_runner ON)
endif()

# The files that partial builds leave out: those that `run` does not need, and those with sockets.
# Each is a list of patterns. Of cause/ and counterexample/, `run` needs only the results' types.
set(ordain_beyond_run
  "/sim/check/(order|verdict|workload)/"
  "/sim/check/(import/(event_order|f|jepsen|record|value_keys)|isolation/import_)"
  "/sim/explore/((exhaustive|shrink|steps)/|repeated_runs)"
  "/sim/explore/campaign/(blocks|campaign|same_campaign|shard_report|time_shares)"
  "/sim/explore/(cause/[cfw]|cause/trials|counterexample/[lr]|counterexample/step_)"
  "/tools/api/(catalogue|check|explain|explore|fuzz|load_history|replay.*|save_failures|shrink|tested_program)\\.cc$"
  "/tools/files/(history_files|launchers|report_folder|repro_folder|shard_of_job)\\.cc$"
  "/tools/(api/system_catalogue|cli/list_overview)\\.cc$"
  "/tools/report/(check_.*|lanes|pages/.*)\\.cc$"
  "/tools/cli/verb_(check|complete|explore|fuzz|list|manual|merge|new|replay.*|shrink|validate)\\.cc$"
  "/tools/cli/((check|fuzz|explore)_.*|campaign_end|in_process)\\.cc$")
# The files that need processes or a file system, which the WebAssembly module does not have.
set(ordain_beyond_page "/sim/explore/campaign/(blocks|campaign|junit|lost_|r|same_|shard_|time_|worker_)|\
/sim/(explore/(exhaustive|shrink|steps)|platform)/|/(lesson_file|repeated_runs|system_catalogue)\\.cc$|\
/tools/api/(catalogue|check|explain|explore|fuzz|load|load_history|replay.*|save|save_failures|seed_runs|shrink|tested_program|with_seed)\\.cc$")
set(ordain_with_sockets "/tools/cli/whole/(verb_serve|serve_target|verb_live|live_.*)\\.cc$")
# The files of `ordain test`, which are built only with the family maelstrom.
set(ordain_with_programs "/tools/cli/whole/(verb_harness|harness_.*|debug_node)\\.cc$")
set(ordain_programs OFF)
set(ordain_clusters OFF)  # --cluster, which needs the family cluster
if(ORDAIN_PROTOCOLS MATCHES cluster OR (ORDAIN_WHOLE AND ORDAIN_PROTOCOLS STREQUAL default))
  set(ordain_clusters ON)
endif()
if(ORDAIN_PROTOCOLS MATCHES cluster AND NOT ORDAIN_PROTOCOLS MATCHES maelstrom)
  string(APPEND ORDAIN_PROTOCOLS ",maelstrom")  # `ordain test` links both
endif()
if(ordain_clusters OR ORDAIN_PROTOCOLS MATCHES maelstrom)
  set(ordain_programs ON)
endif()
# The files of `ordain grade` and `lab`. A partial build has them if its protocols include "labs".
set(ordain_with_labs "/tools/cli/whole/(verb_grade|verb_lab|grade_.*)\\.cc$")
set(ordain_labs OFF)
if(ordain_programs AND (ORDAIN_WHOLE OR ORDAIN_PROTOCOLS MATCHES labs))
  set(ordain_labs ON)
endif()
if(ORDAIN_RUN_ONLY AND (ORDAIN_WHOLE OR NOT ORDAIN_PROTOCOLS STREQUAL default))
  message(STATUS "ORDAIN_RUN_ONLY is ignored: it needs ORDAIN_WHOLE=OFF and the default protocols")
  set(ORDAIN_RUN_ONLY OFF)
endif()

ordain_layer(sim_base sim/base)
if(CMAKE_BUILD_TYPE STREQUAL First)  # xxHash 0.8.2 and later force inlining that GCC cannot do at -Og
  list(TRANSFORM ordain_skipped_passes PREPEND -f OUTPUT_VARIABLE passes)
  list(PREPEND passes -O1)
  set_source_files_properties(sim/base/hash.cc PROPERTIES COMPILE_OPTIONS "${passes}" SKIP_PRECOMPILE_HEADERS ON)
endif()
ordain_layer(sim_core sim/core sim_base)
foreach(name net disk clock machine)
  ordain_layer(sim_${name} sim/${name} sim_core)
endforeach()
ordain_layer(sim_fault sim/fault sim_net sim_disk sim_clock)
ordain_layer(sim_world sim/world sim_fault sim_machine)
ordain_layer(sim_check sim/check sim_core)
ordain_layer(sim_run sim/run sim_world sim_check)
ordain_layer(sim_platform sim/platform sim_base ${CMAKE_DL_LIBS})
ordain_layer(sim_scenario sim/scenario sim_run sim_platform)
if(NOT ORDAIN_WASM)
  ordain_layer(sim_program sim/program sim_scenario)  # only maelstrom and cluster link it
endif()
ordain_layer(sim_explore sim/explore sim_scenario sim_platform)
if(ORDAIN_POSIX_ONLY)
  ordain_own_options(-DORDAIN_POSIX_ONLY sim_platform)
endif()

# Beside the layers below it, a protocol may stand on another one. All may use the shared
# applications of protocols/kv; any further arrow is a line here: set(protocols_NAME_on OTHER...).
set(protocols_rdd_on mapreduce)
set(protocols_adapter_on raft)
set(protocols_libraft_on adapter)
set(protocols_replicated_on raft)
set(protocols_commit_on replicated)
set(protocols_sharding_on commit)
ordain_protocols(protocols AT_LEAST ping raft)
ordain_hot_layers(sim_core sim_net sim_disk sim_world protocols_kv protocols_raft)

if(NOT ORDAIN_WASM)
  include(tools/cmake/libraft.cmake)
  include(tools/cmake/decoder.cmake)
  ordain_layer(tools_process tools/process sim_platform)
  # These three layers share most of their templates, and compile much faster as one target.
  ordain_layer(tools_api "tools/files;tools/api;tools/report" sim_explore tools_process Threads::Threads)
  if(ordain_has_runner)
    ordain_layer(tools_runner tools/programs/runner sim_core sim_platform)
  else()  # it only says why it is unavailable
    ordain_library(tools_runner SOURCES ${PROJECT_SOURCE_DIR}/tools/programs/runner/runner.cc
      ${PROJECT_SOURCE_DIR}/tools/programs/runner/mounts.cc
      ${PROJECT_SOURCE_DIR}/tools/programs/runner/code/unavailable.cc ON sim_core)
  endif()
else()
  ordain_layer(tools_api tools/api sim_explore Threads::Threads)
endif()
target_include_directories(tools_api PUBLIC tools/library)
ordain_layer(tools_explorer tools/explorer tools_api)
if(ORDAIN_WASM)  # the preset `wasm`: the core for a page, and no command line
  # -Oz compiles in two thirds of the time. The layers that every event passes keep -O2.
  ordain_own_options(-Oz sim_scenario sim_explore tools_api protocols_paxos protocols_commit
    protocols_sharding protocols_mapreduce protocols_rdd)
  ordain_module(ordain_core tools/wasm tools_explorer protocols)
  return()
endif()
include(tools/cmake/report.cmake)
ordain_layer(tools_explorer_server tools/explorer/server tools_explorer)
ordain_layer(tools_live tools/live tools_api)
ordain_layer(tools_programs tools/programs tools_api tools_runner protocols_maelstrom_registration)
ordain_layer(tools_clusters tools/programs/clusters tools_programs protocols_cluster_registration)
include(tools/cmake/clusters.cmake)
set_source_files_properties(tools/programs/clusters/line_search.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
ordain_cold_layers(sim_scenario sim_program sim_platform protocols_adapter protocols_libraft protocols_cluster
  protocols_maelstrom tools_process tools_runner tools_api tools_explorer
  tools_explorer_server tools_live tools_programs tools_clusters)
ordain_cold_layers(protocols_commit protocols_sharding)  # their runs are no faster with -O3
if(ORDAIN_SANITIZE MATCHES undefined)  # Clang 14 cannot put its check of functions' types into coroutines
  target_compile_options(tools_live PRIVATE -fno-sanitize=function)
endif()
if(ORDAIN_WHOLE)
  ordain_program(ordain tools/cli ON tools_explorer_server tools_live protocols)
elseif(ORDAIN_RUN_ONLY)
  ordain_program(ordain tools/cli ON tools_api protocols)
  set_source_files_properties(tools/cli/subcommands.cc PROPERTIES COMPILE_DEFINITIONS ORDAIN_RUN_ONLY)
else()
  ordain_program(ordain tools/cli ON tools_explorer protocols)
  set_source_files_properties(tools/cli/subcommands.cc PROPERTIES COMPILE_DEFINITIONS ORDAIN_NOT_WHOLE)
endif()
if(ordain_programs)
  target_link_libraries(ordain_lib PUBLIC tools_programs)
  set_property(SOURCE tools/cli/subcommands.cc APPEND PROPERTY COMPILE_DEFINITIONS ORDAIN_PROGRAMS)
endif()
if(ordain_clusters)
  target_link_libraries(ordain_lib PUBLIC tools_clusters)
  set_property(SOURCE tools/cli/subcommands.cc APPEND PROPERTY COMPILE_DEFINITIONS ORDAIN_CLUSTERS)
endif()
set_source_files_properties(tools/cli/subcommands.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
include(tools/cmake/library.cmake)
if(ordain_labs)
  include(tools/cmake/labs.cmake)
endif()
if(ORDAIN_INSTALL)
  include(tools/cmake/package.cmake)
endif()

if(ORDAIN_TESTS)
  enable_testing()
endif()
if(ORDAIN_TESTS OR ORDAIN_BENCH)  # the benchmarks use the tests' support library
  add_subdirectory(tests)
endif()
if(ORDAIN_BENCH)
  add_subdirectory(tests/bench)
endif()
