# One program of every benchmark, ordain_bench. Its subfolders hold what is run by hand.
set(CMAKE_UNITY_BUILD OFF)  # each file has its own Measured
find_package(benchmark REQUIRED)
file(GLOB sources CONFIGURE_DEPENDS *.cc)
if(sources)
  add_executable(ordain_bench ${sources})
  target_link_libraries(ordain_bench PRIVATE ordain_lib tests_support benchmark::benchmark)
  ordain_precompile(ordain_bench)
  set_target_properties(ordain_bench PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()

file(GLOB sources CONFIGURE_DEPENDS mutants/*.cc)
add_executable(ordain_mutants ${sources} figures.cc)
add_dependencies(ordain_mutants ordain) # whose saved failures it judges
if(ordain_release)
  target_compile_options(ordain_mutants PRIVATE ${ordain_quick})  # as the tests: it counts runs, not time
endif()
target_precompile_headers(ordain_mutants REUSE_FROM tests_support)
target_link_libraries(ordain_mutants PRIVATE ordain_lib tests_support)
set_target_properties(ordain_mutants PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
