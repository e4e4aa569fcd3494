# tests/fuzz/NAME.cc has an LLVMFuzzerTestOneInput, tests/fuzz/corpus/NAME/ what was worth keeping.
# The preset `asan` links libFuzzer; every other build replays the corpus as a test.
# All targets are one program, in which ORDAIN_FUZZ_TARGET selects one.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
list(FILTER sources EXCLUDE REGEX "/replay\\.cc$")
if(ORDAIN_FUZZ)
  # What reads and judges input tells libFuzzer how far it has got. The engine and other protocols do not:
  # every test would pay for it in every event.
  ordain_own_options(-fsanitize=fuzzer-no-link sim_check sim_scenario tools_explorer tools_live
    sim_program tools_clusters tools_grader protocols_cluster protocols_maelstrom)
  set_source_files_properties(${PROJECT_SOURCE_DIR}/sim/base/text.cc ${PROJECT_SOURCE_DIR}/sim/core/wire.cc
    ${PROJECT_SOURCE_DIR}/protocols/rdd/program/parse.cc ${PROJECT_SOURCE_DIR}/protocols/rdd/functions/numbers.cc
    ${PROJECT_SOURCE_DIR}/protocols/mapreduce/job/records.cc
    DIRECTORY ${PROJECT_SOURCE_DIR}
    PROPERTIES COMPILE_OPTIONS -fsanitize=fuzzer-no-link SKIP_PRECOMPILE_HEADERS ON)
endif()

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
set(includes "")
set(rows "")
foreach(source ${sources})
  cmake_path(GET source STEM name)
  # A namespace keeps the file's private names apart, so its headers are included before it.
  file(STRINGS ${source} headers REGEX "^#include ")
  list(JOIN headers "\n" headers)
  string(APPEND includes "${headers}\n#define LLVMFuzzerTestOneInput fuzz_${name}\n"
    "namespace target_${name} {\n#include \"tests/fuzz/${name}.cc\"\n}\n#undef LLVMFuzzerTestOneInput\n")
  string(APPEND rows "{\"${name}\", target_${name}::fuzz_${name}}, ")
  if(NOT ORDAIN_FUZZ)
    add_test(NAME fuzz.${name} COMMAND fuzz_targets ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
    set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 600 ENVIRONMENT ORDAIN_FUZZ_TARGET=${name})
  endif()
endforeach()
file(CONFIGURE OUTPUT targets.cc @ONLY CONTENT [[
#include "tests/fuzz/select_target.h"
@includes@
extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  static const auto target = ordain::fuzz::select_target({@rows@});
  return target(data, size);
}
]])

add_executable(fuzz_targets ${CMAKE_CURRENT_BINARY_DIR}/targets.cc)
target_link_libraries(fuzz_targets PRIVATE
  tools_clusters tools_grader tools_explorer tools_live protocols tests_support)
if(ORDAIN_FUZZ)
  target_compile_options(fuzz_targets PRIVATE -fsanitize=fuzzer-no-link)
  target_link_options(fuzz_targets PRIVATE -fsanitize=fuzzer)
else()
  target_sources(fuzz_targets PRIVATE replay.cc)
  ordain_test_code(fuzz_targets)
endif()
