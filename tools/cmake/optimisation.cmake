# Which layers are worth the time that optimising them takes.
set(event_loop sim_core sim_net sim_disk sim_world protocols_kv protocols_raft)

# Of the copies of a template or an inline function, the linker keeps the first. These layers'
# objects become link options, which precede the less optimised libraries.
set(ordain_linked_first "")
# A user's project is there to fuzz, so the archive that it links gets optimised copies of these
# layers. Optimising them in the program too would delay a newcomer's first run.
set(ordain_optimised_in_archive "")

if(ordain_release)
  # These work once for a command or for a run of programs, so they compile as in the quick build.
  ordain_own_options(${ordain_quick} tools_files tools_report tools_new tools_cli cli_simulator
    tools_programs tools_clusters tools_grader tools_explorer_server cli_whole)
  set(ordain_linked_first sim_base sim_fault sim_run ${event_loop})
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    ordain_layer_part(sim_export sim_run sim/run/export)
    ordain_layer_part(sim_explain sim_explore sim/explore/cause sim/explore/counterexample
      sim/explore/record sim/explore/shrink sim/explore/variations)
    # These read input or wait for processes, or are no faster with -O3, which takes twice as long.
    ordain_own_options(-O1 sim_export sim_scenario sim_explain sim_program sim_platform
      protocols_adapter protocols_libraft protocols_cluster protocols_maelstrom protocols_commit
      protocols_sharding protocols_pbft tools_process tools_api tools_explorer tools_runner tools_live)
    # GCC stops inlining when a unit has grown by 40 %, which a large one has before its hot loops.
    if(CMAKE_UNITY_BUILD)
      ordain_own_options(--param=inline-unit-growth=300 ${event_loop})
    endif()
  else()
    list(APPEND ordain_linked_first sim_check sim_scenario sim_explore)
    # It reads each line of a server's log. A precompiled header must have its user's options.
    set_source_files_properties(tools/programs/clusters/line_search.cc
      PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON)
  endif()
elseif(CMAKE_BUILD_TYPE MATCHES "^(Quick|First)$")
  ordain_own_options(-O1 sim_base)  # xxHash 0.8.2 forces inlining that GCC cannot do at -Og
  set(optimised ${event_loop} sim_clock sim_machine sim_fault sim_story sim_run)
  set(ordain_optimised_in_archive sim_platform sim_check sim_scenario sim_explore)
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    ordain_own_options(-O1 ${optimised})
    set(ordain_linked_first sim_base ${optimised})
    set(templates ${CMAKE_CURRENT_LIST_DIR}/optimised_templates.cc)
    target_sources(sim_base PRIVATE ${templates})
    set_property(SOURCE ${templates} PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
  else()
    list(PREPEND ordain_optimised_in_archive ${optimised})
  endif()
endif()
