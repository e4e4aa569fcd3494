add_test(NAME compat.scenarios COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/scenarios_test.py $<TARGET_FILE:ordain>)

# Sets `out` to a hash of the files' contents.
function(ordain_hash_files out)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})
  set(all "")
  foreach(path ${ARGN})
    file(SHA256 ${path} one)
    string(SHA256 all "${all}${one}")
  endforeach()
  set(${out} ${all} PARENT_SCOPE)
endfunction()

set(campaign --seed 1 --jobs 1 --no-shrink --until-failure)
set(command_happy run)
set(command_story run)
set(command_swarm fuzz --runs 40 ${campaign})
set(command_mutant fuzz --runs 200 ${campaign})

# The projects that have a saved repro, each as one unit whose GoogleTest file is only compiled.
# Projects with equal sources share a program, which runs equal scenarios once.
file(GLOB projects CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/released/*/project_repro.json)
list(TRANSFORM projects REPLACE "_repro\\.json$" "")
foreach(project ${projects})
  string(REGEX REPLACE ".*/([^/]+)/project$" "\\1" engine ${project})
  file(GLOB sources ${project}/src/* ${project}/tests/*)
  ordain_hash_files(code ${sources})
  if(NOT DEFINED program_${code})
    set(program released_project_${engine})
    set(program_${code} ${program})
    list(FILTER sources INCLUDE REGEX "\\.cc$")
    list(JOIN sources "\"\n#include \"" includes)
    file(CONFIGURE OUTPUT ${program}.cc CONTENT "#include \"${includes}\"\n")
    add_executable(${program} ${CMAKE_CURRENT_BINARY_DIR}/${program}.cc)
    target_compile_options(${program} PRIVATE ${ordain_quick} -g0 -w)
    target_link_libraries(${program} PRIVATE ordain::ordain GTest::gtest)
  endif()
  set(program_of_${engine} ${program_${code}})
  add_test(NAME compat.project.${engine}.repro
    COMMAND ${program_${code}} replay ${project}_repro.json --strict)
  file(GLOB scenarios ${project}/scenarios/*.json)
  foreach(scenario ${scenarios})
    cmake_path(GET scenario STEM name)
    ordain_hash_files(text ${scenario})
    if(NOT DEFINED tested_${code}_${text})
      set(tested_${code}_${text} ON)
      # A passing campaign removes its empty folder of failures, so the tests share none.
      set(folder ${CMAKE_CURRENT_BINARY_DIR}/${engine}.${name})
      file(MAKE_DIRECTORY ${folder})
      add_test(NAME compat.project.${engine}.${name} WORKING_DIRECTORY ${folder}
        COMMAND ${program_${code}} ${command_${name}} ${scenario})
    endif()
  endforeach()
endforeach()

# The shard reports of a project's timed campaign keep their runs.
set(released ${PROJECT_SOURCE_DIR}/tests/released)
add_test(NAME compat.project.0.14.shards WORKING_DIRECTORY ${released}/0.14/project
  COMMAND ${program_of_0.14} merge ../more/project_shards --out ${CMAKE_CURRENT_BINARY_DIR}/merged)
set_tests_properties(compat.project.0.14.shards PROPERTIES PASS_REGULAR_EXPRESSION "PASSED: 562 passed")

# The saved crashes of a handler keep their digests. All releases have the same sources.
set(crash ${released}/0.12/crash)
add_executable(released_crash ${crash}/main.cc)
target_compile_options(released_crash PRIVATE ${ordain_quick} -g0 -w)
target_link_libraries(released_crash PRIVATE ordain::ordain)
add_test(NAME compat.crash.scenario
  COMMAND released_crash run ${crash}/scenario.json --seed 1 --set /expect/verdict=violation)
foreach(later 0.13 0.14/more)
  add_test(NAME compat.crash.${later}.same_sources
    COMMAND diff -r -x assert.json -x segv.json ${crash} ${released}/${later}/crash)
endforeach()
foreach(release 0.12 0.13 0.14/more)
  foreach(name assert segv)
    add_test(NAME compat.crash.${release}.${name}
      COMMAND released_crash replay ${released}/${release}/crash/${name}.json --strict)
  endforeach()
endforeach()

get_property(tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${tests} PROPERTIES LABELS compat TIMEOUT 600)
