# One program of every benchmark, ordain_bench. Its subfolders hold what is run by hand.
# Only `./dev bench` and `./dev accept` build these programs.
find_package(benchmark REQUIRED)
file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_executable(ordain_bench EXCLUDE_FROM_ALL ${sources})
target_precompile_headers(ordain_bench PRIVATE ${ordain_standard_headers})
set_target_properties(ordain_bench PROPERTIES UNITY_BUILD OFF)  # one benchmark must not change another's code

# The support code has measured protocols, so ORDAIN_TESTS_CLANG must not reach this copy of it.
file(GLOB support CONFIGURE_DEPENDS ../support/*.cc)
add_library(bench_support STATIC EXCLUDE_FROM_ALL ${support})
set_target_properties(bench_support PROPERTIES UNITY_BUILD OFF)
target_compile_options(bench_support PRIVATE $<$<BOOL:${ordain_release}>:${ordain_quick}>)
target_compile_definitions(bench_support PRIVATE ${ordain_test_paths})
target_link_libraries(bench_support PUBLIC protocols sim_scenario GTest::gtest)
target_link_libraries(ordain_bench PRIVATE ordain_lib bench_support)

# CI checks that the benchmarks compile and link, without optimising them.
add_executable(ordain_bench_unoptimised EXCLUDE_FROM_ALL ${sources})
set_source_files_properties(bench_check_lin.cc bench_isolation.cc bench_raft.cc  # their names clash
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

file(GLOB sources CONFIGURE_DEPENDS mutants/*.cc)
add_executable(ordain_mutants EXCLUDE_FROM_ALL ${sources} figures.cc)
add_dependencies(ordain_mutants ordain) # whose saved failures it judges

foreach(target ordain_bench_unoptimised ordain_mutants)  # ordain_mutants counts runs, not time
  if(ordain_release)
    target_compile_options(${target} PRIVATE ${ordain_quick})
  endif()
  ordain_test_code(${target})
  target_link_libraries(${target} PRIVATE ordain_lib tests_scenarios)
endforeach()
foreach(target ordain_bench ordain_bench_unoptimised ordain_mutants)
  target_link_libraries(${target} PRIVATE benchmark::benchmark)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endforeach()

add_executable(ordain_user_program EXCLUDE_FROM_ALL user_program/main.cc)
target_link_libraries(ordain_user_program PRIVATE ordain_lib)
set_target_properties(ordain_user_program PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

file(GLOB sources CONFIGURE_DEPENDS published_bugs/*.cc)
add_executable(ordain_published_bugs EXCLUDE_FROM_ALL ${sources})
target_link_libraries(ordain_published_bugs PRIVATE library_support)
set_target_properties(ordain_published_bugs PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

add_executable(ordain_bank EXCLUDE_FROM_ALL bank/main.cc)
target_link_libraries(ordain_bank PRIVATE library_support)
set_target_properties(ordain_bank PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

add_executable(ordain_two_phase EXCLUDE_FROM_ALL spin/two_phase.cc)
target_link_libraries(ordain_two_phase PRIVATE bench_support sim_explore)
set_target_properties(ordain_two_phase PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
