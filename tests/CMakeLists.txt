# One executable a folder: tests/paper -> tests_paper, tests/unit/net -> tests_unit_net. Two kinds of
# files leave their folder's executable, so that other builds can take them alone or leave them out:
#   *_jobs_test.cc  -> tests_jobs, what runs on several threads (the tsan build runs only these),
#   *_slow_test.cc  -> tests_slow, what is too slow for a build without optimisation.
# Each executable's name without tests_ is the label of its tests: ctest -L unit_net, ctest -LE slow.
find_package(GTest REQUIRED)
include(compiling.cmake)
set(together ${CMAKE_UNITY_BUILD})
set(CMAKE_UNITY_BUILD OFF)  # done here, as test files call their helpers alike
include(GoogleTest)

# The support code is in three libraries, so that an area builds only the units that it tests.
set(outside support/paths.cc support/process.cc)  # what lies outside a test's binary: needs no part of Ordain
add_library(tests_outside STATIC ${outside})
target_link_libraries(tests_outside PUBLIC GTest::gtest)
ordain_test_code(tests_outside)

file(GLOB_RECURSE support CONFIGURE_DEPENDS support/*.cc)
list(FILTER support EXCLUDE REGEX "/(paths|process|scenarios)\\.cc$")
add_library(tests_support STATIC ${support})
set_target_properties(tests_support PROPERTIES UNITY_BUILD "${together}")
target_link_libraries(tests_support PUBLIC sim_scenario tests_outside)
ordain_test_code(tests_support)

add_library(tests_scenarios STATIC support/scenarios.cc)
target_link_libraries(tests_scenarios PUBLIC protocols tests_support)
ordain_test_code(tests_scenarios)
set(ordain_test_paths
  "ORDAIN_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\";ORDAIN_BINARY_DIR=\"${PROJECT_BINARY_DIR}\"")
set(ordain_test_paths "${ordain_test_paths}" PARENT_SCOPE)  # for tests/bench
set_source_files_properties(support/paths.cc PROPERTIES COMPILE_DEFINITIONS "${ordain_test_paths}")

if(NOT ORDAIN_TESTS)
  return()
endif()
include(areas.cmake)

function(ordain_discover name)
  target_link_libraries(tests_${name} PRIVATE GTest::gtest_main)
  gtest_discover_tests(
    tests_${name} TEST_PREFIX ${name}. NO_PRETTY_VALUES
    DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    PROPERTIES LABELS ${name} TIMEOUT 600)
  ordain_test_code(tests_${name})
  ordain_area(${name} tests_${name})
endfunction()

function(ordain_test name)
  if(ARGN)
    set(sources ${ARGN})
    if(together)
      ordain_together(${name} sources ${sources})
    endif()
    add_executable(tests_${name} ${sources})
    ordain_link_area(${name})
    ordain_discover(${name})
  endif()
endfunction()

file(GLOB folders LIST_DIRECTORIES true CONFIGURE_DEPENDS * unit/*)
list(FILTER folders EXCLUDE REGEX "/tests/(unit|support|released|bench|fuzz|consumer)$")
if(NOT ordain_has_runner)
  list(FILTER folders EXCLUDE REGEX "/tests/unit/runner$")
endif()
foreach(folder ${folders})
  if(IS_DIRECTORY ${folder})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cc)
    foreach(kind jobs slow)
      set(some ${sources})
      list(FILTER some INCLUDE REGEX "[/_]${kind}_test\\.cc$")
      list(FILTER sources EXCLUDE REGEX "[/_]${kind}_test\\.cc$")
      list(APPEND ${kind} ${some})
    endforeach()
    cmake_path(RELATIVE_PATH folder OUTPUT_VARIABLE name)
    string(REPLACE "/" "_" name ${name})
    ordain_test(${name} ${sources})
  endif()
endforeach()
ordain_test(slow ${slow})
target_sources(tests_slow PRIVATE property/check_histories.cc property/definitions.cc
  property/recorded_steps.cc)
target_sources(tests_guide PRIVATE ../tools/library/new/template/src/server.cc ../tools/library/new/template/src/registration.cc)
target_link_libraries(tests_guide PRIVATE library_support)
ordain_test(jobs ${jobs})
# The platform layer's tests again, with its fallbacks.
add_executable(tests_unit_platform_posix unit/platform/platform_test.cc ../sim/platform/platform.cc)
target_compile_definitions(tests_unit_platform_posix PRIVATE ORDAIN_POSIX_ONLY)
ordain_discover(unit_platform_posix)
# GCC always comes with the sanitizers' runtimes.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND NOT ORDAIN_SANITIZE AND NOT CMAKE_CROSSCOMPILING)
  set(sanitizers -fsanitize=address,signed-integer-overflow)
  add_executable(sanitized_crashes unit/engines/sanitized_crashes.cpp unit/engines/fragile_protocol.cc)
  target_compile_options(sanitized_crashes PRIVATE ${sanitizers} -O0)
  target_link_libraries(sanitized_crashes PRIVATE
    ${sanitizers} ${unit_engines_links} tests_outside GTest::gtest_main)
  add_test(NAME slow.sanitized_crashes COMMAND sanitized_crashes)
  set_tests_properties(slow.sanitized_crashes PROPERTIES LABELS slow TIMEOUT 600)
  ordain_area(long sanitized_crashes)
endif()
add_test(NAME setup.scripts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/setup/setup_test.py)
add_test(NAME setup.acceptance_rules COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/acceptance/rules_test.py)
set_tests_properties(setup.scripts setup.acceptance_rules PROPERTIES LABELS setup)
add_test(NAME words.terms
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/words/words_test.py --program $<TARGET_FILE:ordain>)
add_test(NAME words.self_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/words/words_test.py --self-test)
add_test(NAME Documents.flags COMMAND ${PROJECT_SOURCE_DIR}/tools/docs/flags.py $<TARGET_FILE:ordain>)
add_test(NAME words.references
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/words/references_test.py $<TARGET_FILE:ordain>)
add_test(NAME Documents.json_keys
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/words/json_keys_test.py $<TARGET_FILE:ordain>)
set_tests_properties(words.terms words.self_test words.references Documents.flags Documents.json_keys
  PROPERTIES LABELS words SKIP_RETURN_CODE 77)
foreach(tutorial first_pages stories.md faults.md checking-histories.md systems programs libraries teaching writing_labs)
  add_test(NAME guide.${tutorial}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/guide/tutorials_test.py $<TARGET_FILE:ordain> ${tutorial})
  set_tests_properties(guide.${tutorial} PROPERTIES LABELS guide SKIP_RETURN_CODE 77)
endforeach()
add_test(NAME compat.library COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compat/compat_test.py)
set_tests_properties(compat.library PROPERTIES LABELS compat)
add_test(NAME configurations.sample COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/acceptance/configurations.py
  $<TARGET_FILE:ordain> --runs 2 --pairs 3 --every 4)
set_tests_properties(configurations.sample PROPERTIES LABELS configurations TIMEOUT 600)
add_test(NAME search.seed_tokens COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/acceptance/seed_tokens.py
  $<TARGET_FILE:ordain> --part 13 --runs 12 --seed 201)
set_tests_properties(search.seed_tokens PROPERTIES LABELS search TIMEOUT 600)
add_test(NAME stories.oracle COMMAND sh -c [["$0" "$1" --stories $((ORDAIN_QUICK == 1 ? 16 : 120))]]
  ${CMAKE_CURRENT_SOURCE_DIR}/stories/stories_test.py $<TARGET_FILE:ordain>)
add_test(NAME stories.counts
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/stories/counts_test.py $<TARGET_FILE:ordain>)
add_test(NAME stories.lies
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/stories/lies_test.py $<TARGET_FILE:ordain>)
add_test(NAME stories.comparison
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/stories/compare_test.py $<TARGET_FILE:ordain>)
set_tests_properties(stories.oracle stories.counts stories.lies stories.comparison
  PROPERTIES LABELS stories TIMEOUT 600)
add_test(NAME requests.oracle COMMAND sh -c [["$0" "$1" --commands $((ORDAIN_QUICK == 1 ? 16 : 96))]]
  ${CMAKE_CURRENT_SOURCE_DIR}/requests/requests_test.py $<TARGET_FILE:ordain>)
add_test(NAME requests.networks
  COMMAND sh -c [["$0" "$1" --first 1 --commands $((ORDAIN_QUICK == 1 ? 8 : 104))]]
  ${CMAKE_CURRENT_SOURCE_DIR}/requests/networks_test.py $<TARGET_FILE:ordain>)
add_executable(caller_project requests/caller.cpp)
target_link_libraries(caller_project PRIVATE tools_authoring ${unit_engines_links})
ordain_area(requests caller_project)
add_test(NAME requests.own_timeouts
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/requests/networks_test.py $<TARGET_FILE:caller_project> --own)
set_tests_properties(requests.oracle requests.networks requests.own_timeouts
  PROPERTIES LABELS requests TIMEOUT 600)
add_test(NAME formats.agree
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/formats/formats_test.py $<TARGET_FILE:ordain>)
set_tests_properties(formats.agree PROPERTIES LABELS formats TIMEOUT 600 SKIP_RETURN_CODE 77)
add_executable(echo_project omissions/echo.cpp)
target_link_libraries(echo_project PRIVATE tools_authoring ${unit_engines_links})
ordain_area(omissions echo_project)
add_test(NAME omissions.oracle COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/omissions/omissions_test.py
  $<TARGET_FILE:ordain> $<TARGET_FILE:echo_project>)
# A malformed history must not end an older repro's run before its own violation.
add_test(NAME omissions.older_repro COMMAND sh -c
  [["$0" replay "$1" --strict && "$0" replay "$1" --set fault_semantics=0.15 | grep well_formed]]
  $<TARGET_FILE:echo_project> ${CMAKE_CURRENT_SOURCE_DIR}/released/0.14/quirks/checks_on_request/repro.json)
set_tests_properties(omissions.oracle omissions.older_repro
  PROPERTIES LABELS omissions TIMEOUT 600 SKIP_RETURN_CODE 77)
foreach(part python go javascript workloads fsync facts shrink)
  add_test(NAME programs.${part}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/programs/programs_test.py $<TARGET_FILE:ordain> ${part})
  set_tests_properties(programs.${part} PROPERTIES LABELS programs TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
add_executable(library_verdicts programs/agreement/library_verdicts.cpp)
target_link_libraries(library_verdicts PRIVATE ordain_lib)
ordain_area(programs library_verdicts)
foreach(part bin cluster protocol manual)
  add_test(NAME agreement.${part} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/programs/agreement_test.py
    $<TARGET_FILE:ordain> $<TARGET_FILE:library_verdicts> ${part})
  set_tests_properties(agreement.${part} PROPERTIES LABELS programs TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
add_executable(debugged_nodes programs/debugger/debugged_nodes.cpp)
target_compile_options(debugged_nodes PRIVATE -g -O0)
target_link_libraries(debugged_nodes PRIVATE tools_authoring ${unit_engines_links})
ordain_area(debugger debugged_nodes)
ordain_area(slow debugged_nodes)
add_test(NAME debugger.handlers
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/programs/debugger_test.py $<TARGET_FILE:debugged_nodes>)
set_tests_properties(debugger.handlers PROPERTIES LABELS debugger TIMEOUT 600)
add_executable(lamp_project campaigns/lamp.cpp)
target_link_libraries(lamp_project PRIVATE tools_authoring ${unit_engines_links})
ordain_area(campaigns lamp_project)
add_test(NAME campaigns.whole
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/campaigns/whole_test.py $<TARGET_FILE:lamp_project>)
add_test(NAME campaigns.type_counts
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/campaigns/type_counts_test.py $<TARGET_FILE:ordain>)
add_test(NAME campaigns.resume
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/campaigns/resume_test.py $<TARGET_FILE:ordain>)
set_tests_properties(campaigns.whole campaigns.type_counts campaigns.resume
  PROPERTIES LABELS campaigns TIMEOUT 600)
add_test(NAME corpus.sample COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/corpus/check.py $<TARGET_FILE:ordain>
  bugs twins --least-share 1 --no-shrink --twin-runs 2 --flags "--time-limit 8 --jobs 1"
  --only "unlink_first bin|before_sync bin|rewrite_in_place bin|background_writer cluster|retried_fsync bin|partial_record bin|joined|short_write|follower_read|send_commits|sent_only_on_add")
# Without the other kills, this node completes more operations.
add_test(NAME corpus.shrinking COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/corpus/check.py $<TARGET_FILE:ordain>
  bugs --least-share 1 --faults 1 --flags "--jobs 1" --only "unlink_first bin")
# The operations long before this crash point only shift the disk's latencies.
add_test(NAME corpus.last_operations COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/corpus/check.py $<TARGET_FILE:ordain>
  bugs --least-share 1 --faults 1 --flags "--jobs 1" --only "follower_returns bin")
set_tests_properties(corpus.sample corpus.shrinking corpus.last_operations
  PROPERTIES LABELS corpus TIMEOUT 600 SKIP_RETURN_CODE 77)
foreach(part maelstrom hosts cluster lab)
  add_test(NAME container.${part}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/programs/container_test.py $<TARGET_FILE:ordain> ${part})
  set_tests_properties(container.${part} PROPERTIES LABELS container TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
foreach(part module common setup builds edits packages maintenance procfile project recovery job
    command differences files probes switch sanitizers sanitizer_runtimes fault_kinds stories)
  add_test(NAME servers.${part}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/servers/${part}_test.py $<TARGET_FILE:ordain>)
  set_tests_properties(servers.${part} PROPERTIES LABELS servers TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
add_test(NAME labs.no_solutions
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/check.py $<TARGET_FILE:ordain> no_solutions)
add_test(NAME labs.solutions COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/check.py $<TARGET_FILE:ordain>
  skeletons references --secrets 1 --lab break-it)
add_test(NAME labs.cpp COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/check.py $<TARGET_FILE:ordain>
  samples --lab paxos --lang cpp)
add_test(NAME labs.stories COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/check.py $<TARGET_FILE:ordain>
  stories --lab kv-raft --lab three-phase-commit --lang python)
set_tests_properties(labs.no_solutions labs.solutions labs.cpp labs.stories
  PROPERTIES LABELS labs TIMEOUT 600 SKIP_RETURN_CODE 77)
file(GLOB labs RELATIVE ${PROJECT_SOURCE_DIR}/tools/labs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tools/labs/*/lab.json)
list(TRANSFORM labs REPLACE "/.*" "")
foreach(lab ${labs})
  add_test(NAME labs.${lab}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/check.py $<TARGET_FILE:ordain> samples --lab ${lab} --lang python)
  set_tests_properties(labs.${lab} PROPERTIES LABELS labs TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
add_subdirectory(compat)
add_subdirectory(fuzz)
add_subdirectory(consumer)  # a project of its own, which .ci/run also builds against the package
target_compile_definitions(visits PRIVATE ORDAIN_DATA_FOLDER="${PROJECT_SOURCE_DIR}/build")
foreach(target visits_protocol visits visits_test visits_in_process_test visits_programs_test)
  if(TARGET ${target})
    target_link_libraries(${target} PRIVATE GTest::gtest)
    ordain_test_code(${target})
  endif()
endforeach()
ordain_area(compat ordain tests/compat/all)
ordain_area(fuzz fuzz_targets)
ordain_area(consumer tests/consumer/all)

# One test for each case in a cases.sh. The runner limits address space, which sanitizers need.
file(GLOB areas CONFIGURE_DEPENDS cases/*/cases.sh cases/*/*/cases.sh)
if(ORDAIN_SANITIZE)
  set(areas "")
endif()
foreach(area ${areas})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${area})
  file(STRINGS ${area} headings ENCODING UTF-8 REGEX "^case_")
  string(REGEX REPLACE ".*/([^/]+)/cases.sh" "\\1" area ${area})
  foreach(heading ${headings})
    string(REGEX REPLACE "^case_([A-Za-z0-9_]+).*" "\\1" name "${heading}")
    add_test(NAME cases.${area}.${name} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/cases/run $<TARGET_FILE:ordain> --slowdown 10 --only ${area}/${name})
    set_tests_properties(cases.${area}.${name} PROPERTIES LABELS "cases;${area}" TIMEOUT 600
      SKIP_REGULAR_EXPRESSION "explorer has not been built|programs cannot run here|libraft is not installed|cannot be mounted here|Gradescope needs an Ordain")
    if(heading MATCHES "# slow")
      set_property(TEST cases.${area}.${name} APPEND PROPERTY LABELS slow)
    endif()
  endforeach()
endforeach()

# The explorer's page and the core in it, where ./dev page has built them: under Node, and in a browser.
foreach(part unit browser)
  add_test(NAME page.${part} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page.sh ${part})
  set_tests_properties(page.${part} PROPERTIES LABELS page TIMEOUT 2400 SKIP_RETURN_CODE 77
    ENVIRONMENT "ORDAIN_PROGRAM=${PROJECT_BINARY_DIR}/ordain")
endforeach()
add_executable(ledger consumer/ledger/ledger.cc)  # a user's protocol that declares a log
target_link_libraries(ledger PRIVATE ordain::ordain)
ordain_area(page visits ledger)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS slow.txt long.txt)
file(STRINGS long.txt long_tests REGEX "^[^#]")
file(STRINGS slow.txt slow_tests REGEX "^[^#]")
if(NOT ORDAIN_SANITIZE)
  foreach(name ${long_tests})
    if(TEST ${name})  # some need GCC
      set_property(TEST ${name} APPEND PROPERTY LABELS slow long)
    endif()
  endforeach()
  set(labelling "")
  foreach(name ${slow_tests})
    string(REGEX MATCH "^[^.]+" folder ${name})
    if(TEST ${name} OR NOT TARGET tests_${folder})
      set_property(TEST ${name} APPEND PROPERTY LABELS slow)
    else()  # Only ctest knows the tests of an executable. There, this command adds to the labels.
      string(APPEND labelling "set_tests_properties(${name} PROPERTIES LABELS slow)\n")
      ordain_area(slow tests_${folder})
    endif()
  endforeach()
  file(CONFIGURE OUTPUT slow_labels.cmake CONTENT "${labelling}")
  set_property(DIRECTORY APPEND PROPERTY
    TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/slow_labels.cmake)
endif()
ordain_write_areas()

# For `./dev accept analysis`: headers without a .cc of their name are compiled alone. (Each other
# one is the first include of its .cc: tests/tidy/layers.cc.)
if(CMAKE_BUILD_TYPE STREQUAL Release)
  set(headers "")
  foreach(folder sim protocols tools tests)
    file(GLOB_RECURSE some RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${folder}/*.h)
    list(APPEND headers ${some})
  endforeach()
  # The grader compiles the labs, beside the files that `lab new` adds.
  list(FILTER headers EXCLUDE REGEX "node_modules|tests/(consumer|released)|/labs/")
  set(alone "")
  foreach(header ${headers})
    string(REGEX REPLACE "\\.h$" ".cc" source ${header})
    if(NOT EXISTS ${PROJECT_SOURCE_DIR}/${source})
      file(CONFIGURE OUTPUT alone/${source} CONTENT "#include \"${header}\"\n")
      list(APPEND alone ${CMAKE_CURRENT_BINARY_DIR}/alone/${source})
    endif()
  endforeach()
  if(alone)
    add_library(headers_alone OBJECT EXCLUDE_FROM_ALL ${alone})
    set_target_properties(headers_alone PROPERTIES UNITY_BUILD OFF)
    target_compile_options(headers_alone PRIVATE -O0)
  endif()
endif()
