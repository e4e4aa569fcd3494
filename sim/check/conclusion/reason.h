// A typed reason for a conclusion: the rule that objects, and its sentence.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/describe.h"

namespace ordain {

// The rows of the table in rules.cc, in the order of their precedence. JSON, JUnit and saved
// campaigns use these names.
BOOST_DEFINE_ENUM_CLASS(VerdictRule, determinism, completion, properties, expectation, replay,
                        limits, checkers, liveness, results, operations, some_success, timely_lines,
                        servers_answer, updates, every_function, changing_cas, closing_operations,
                        old_keys, final_reads, recovery, updates_recover, responses, disk_faults,
                        after_healing, before_healing, reach, damage, progress, every_kind, input,
                        time_scales, property_input, faults, story, scenario)

struct VerdictReason {
  VerdictRule rule = VerdictRule::properties;
  std::string text{};
  uint64_t runs = 0;       // to which it applies; 0 if it is about the whole campaign
  uint64_t seed = 0;       // of the first of them
  std::string property{};  // that is violated
  uint64_t fingerprint = 0;
  std::string again{};  // the command that replays its repro, if one is saved
};

}  // namespace ordain
