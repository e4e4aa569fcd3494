# Each layer is a folder and a target: ordain_layer(TARGET FOLDER LAYERS_BELOW...). New files need no
# edit here. The program `ordain_simulator` has the first group of layers, and `ordain` has both.
cmake_minimum_required(VERSION 3.25)
include(tools/cmake/version.cmake)
project(ordain ${ordain_version_argument} LANGUAGES CXX)

include(tools/cmake/options.cmake)
include(tools/cmake/compiler.cmake)
include(tools/cmake/dependencies.cmake)
include(tools/cmake/layers.cmake)

# The simulator
ordain_layer(sim_base      sim/base)
ordain_layer(sim_platform  sim/platform  sim_base ${CMAKE_DL_LIBS})
ordain_layer(sim_core      sim/core      sim_base)
ordain_layer(sim_net       sim/net       sim_core)
ordain_layer(sim_disk      sim/disk      sim_core)
ordain_layer(sim_clock     sim/clock     sim_core)
ordain_layer(sim_machine   sim/machine   sim_core)
ordain_layer(sim_fault     sim/fault     sim_net sim_disk sim_clock)
ordain_layer(sim_world     sim/world     sim_fault sim_machine sim_platform)
ordain_layer(sim_story     sim/story     sim_world)
target_link_libraries(sim_world INTERFACE sim_story)  # for observer_of(), in world_observer.h
ordain_layer(sim_check     sim/check     sim_core)
ordain_layer(sim_run       sim/run       sim_story sim_check)
ordain_layer(sim_scenario  sim/scenario  sim_run)
ordain_layer(sim_explore   sim/explore   sim_scenario)

ordain_family(kv         sim_scenario)  # the layer protocols_kv, in protocols/kv
ordain_family(ping       protocols_kv)
ordain_family(raft       protocols_kv)
ordain_family(paxos      protocols_kv)
ordain_family(replicated protocols_raft)
ordain_family(commit     protocols_replicated)
ordain_family(sharding   protocols_commit)
ordain_family(mapreduce  protocols_kv)
ordain_family(rdd        protocols_mapreduce)
ordain_layer(tools_authoring tools/library/authoring.cc protocols_kv)  # <ordain/protocol.h>, kv.h
set(tools_authoring_headers protocol)
ordain_family(pbft       tools_authoring)
ordain_registry(protocols_simulator ${ordain_families})

ordain_layer(tools_process   tools/process        sim_platform ${ordain_zlib})
ordain_layer(tools_files     tools/files          sim_explore tools_process)
ordain_layer(tools_api       tools/api            tools_files Threads::Threads)
ordain_layer(tools_report    tools/report         tools_api)
ordain_layer(tools_explorer  tools/explorer       tools_api)
ordain_layer(tools_new       tools/library/new    tools_files)
ordain_layer(tools_cli       tools/cli            tools_explorer tools_report tools_new)
ordain_layer(cli_simulator   tools/cli/simulator  tools_cli)

# Programs, labs and sockets
ordain_layer(sim_program sim/program sim_scenario)
ordain_family(maelstrom  protocols_kv sim_program)
ordain_family(cluster    protocols_kv sim_program)
ordain_family(adapter    protocols_raft)
ordain_family(libraft    protocols_adapter)

ordain_layer(tools_runner    tools/programs/runner    sim_core sim_platform)
ordain_layer(tools_programs  tools/programs           tools_report tools_runner protocols_maelstrom
                                                      protocols_cluster ${ordain_libarchive})
ordain_layer(tools_clusters  tools/programs/clusters  tools_programs protocols_cluster)
ordain_layer(tools_grader    tools/programs/grader    tools_clusters tools_new)
ordain_layer(tools_live      tools/live               tools_api)
ordain_layer(tools_explorer_server tools/explorer/server tools_explorer)
ordain_layer(cli_whole tools/cli/whole tools_cli tools_grader tools_live tools_explorer_server)

# Clang compiles each of these groups of layers as one unit, unless there are many cores.
ordain_unit(event_loop sim_base sim_core sim_net sim_disk sim_clock sim_machine sim_fault sim_world
                       sim_story sim_run protocols_kv protocols_raft)
ordain_unit(search     sim_platform sim_check sim_scenario sim_explore)
ordain_unit(protocols  protocols_ping protocols_paxos protocols_replicated protocols_commit
                       protocols_sharding protocols_mapreduce protocols_rdd tools_authoring
                       protocols_pbft)
ordain_unit(tools      tools_process tools_files tools_api tools_report tools_explorer tools_new tools_cli)
ordain_unit(nodes      sim_program protocols_maelstrom protocols_cluster protocols_adapter)
ordain_unit(programs   tools_runner tools_programs tools_clusters tools_grader tools_live
                       tools_explorer_server)

include(tools/cmake/optimisation.cmake)
if(ORDAIN_WASM)
  include(tools/wasm/module.cmake)  # the simulator for the explorer, without a command line
  return()
endif()
include(tools/cmake/platform.cmake)
include(tools/cmake/embedded.cmake)
include(tools/cmake/programs.cmake)
include(tools/cmake/library.cmake)
if(ORDAIN_INSTALL)
  include(tools/cmake/package.cmake)
endif()
if(ORDAIN_TESTS OR ORDAIN_BENCH)  # the benchmarks use the tests' support library
  enable_testing()
  add_subdirectory(tests)
endif()
if(ORDAIN_BENCH)
  add_subdirectory(tests/bench)
endif()
