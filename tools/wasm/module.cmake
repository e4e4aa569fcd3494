# ordain_core.wasm: the layers up to tools/explorer. A browser has no processes and no files, so two
# layers have only what a single run needs, and three are not linked.
set(sim_explore_paths cause counterexample record strategy campaign/activity.cc
  campaign/conclude.cc campaign/execute.cc campaign/fault_account.cc campaign/guided_run.cc
  campaign/seed_token.cc campaign/series.cc campaign/summarize.cc campaign/tally.cc)
list(TRANSFORM sim_explore_paths PREPEND sim/explore/)
set(tools_api_paths history.cc inspect.cc run.cc seeds.cc text_delta.cc)
list(TRANSFORM tools_api_paths PREPEND tools/api/)
list(APPEND tools_api_paths tools/files/warnings.cc)  # the default receiver of a Control
list(APPEND ordain_set_apart tools/explorer/lesson/lesson_file.cc)
set_target_properties(sim_world PROPERTIES LINK_LIBRARIES "sim_fault;sim_machine"
  INTERFACE_LINK_LIBRARIES "sim_fault;sim_machine")
set_target_properties(tools_api PROPERTIES LINK_LIBRARIES sim_explore INTERFACE_LINK_LIBRARIES sim_explore)

# Every saved page contains the module, so only the event loop and Raft keep the faster -Os.
ordain_own_options(-Oz sim_check sim_scenario sim_explore tools_api tools_explorer protocols_ping
  protocols_paxos protocols_commit protocols_sharding protocols_mapreduce protocols_rdd
  tools_authoring protocols_pbft protocols_kv sim_fault sim_story sim_run)

ordain_sources_of(tools/wasm sources)
add_executable(ordain_core ${sources})
set(ordain_top_layers tools_explorer protocols_simulator)
target_link_libraries(ordain_core PRIVATE ${ordain_top_layers})
set_target_properties(ordain_core PROPERTIES UNITY_BUILD OFF)
