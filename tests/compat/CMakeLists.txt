add_test(NAME compat.scenarios COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/scenarios_test.py $<TARGET_FILE:ordain>)

# The project that release 0.8.0 wrote, as one unit. Its GoogleTest file is only compiled.
set(project ${PROJECT_SOURCE_DIR}/tests/released/0.7/project)
file(GLOB sources ${project}/src/*.cc ${project}/tests/*.cc)
add_executable(released_project ${sources})
set_target_properties(released_project PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_compile_options(released_project PRIVATE ${ordain_quick} -g0 -Wno-error)
target_link_libraries(released_project PRIVATE ordain::ordain GTest::gtest)
set(campaign --seed 1 --jobs 1 --no-shrink --until-failure)
add_test(NAME compat.project.happy COMMAND released_project run ${project}/scenarios/happy.json)
add_test(NAME compat.project.swarm
  COMMAND released_project fuzz ${project}/scenarios/swarm.json --runs 40 ${campaign})
add_test(NAME compat.project.mutant
  COMMAND released_project fuzz ${project}/scenarios/mutant.json --runs 200 ${campaign})

get_property(tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${tests} PROPERTIES LABELS compat TIMEOUT 600)
