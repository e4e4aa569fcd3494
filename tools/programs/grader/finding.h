// The result of one test, before it is put into words.
#pragma once

#include <ordain/control.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "tools/programs/grader/lab.h"
#include "tools/programs/grader/meter.h"
#include "tools/programs/grader/secret.h"

namespace ordain::grader {

BOOST_DEFINE_ENUM_CLASS(TestStatus, passed, failed, not_graded)

struct SeedTally {
  uint64_t planned = 0;
  uint64_t run = 0;
  uint64_t failed = 0;
};

// `reason` and `example` are empty if they would reveal a hidden run. A program can put any input
// of that run into a message, a fact or an error.
struct Finding {
  TestStatus status = TestStatus::passed;
  std::string rule{};
  std::string reason{};
  Hundredths score = 0;
  std::string example{};     // the text of a scenario whose seed shows the failure
  uint64_t fingerprint = 0;  // of the example's violation; 0 if there is none
  bool worth_shrinking = false;
  SeedTally visible{}, hidden{};
  std::string caveat{};  // why a pass shows less than the test intends

  // Returns whether the rule is a bound of the test, of which a replay knows nothing.
  bool only_grader_checks() const { return rule == "progress" || rule == "limits"; }
};

inline Finding failure(std::string rule, std::string reason) {
  return {TestStatus::failed, std::move(rule), std::move(reason)};
}
inline Finding ungraded(std::string reason) {
  return {TestStatus::not_graded, "", std::move(reason)};
}

// Returns false for the facts that Ordain itself reports in a program's run.
bool is_reported_fact(std::string_view name);

// What all tests of one grading share.
struct Grading {
  const Lab& lab;
  const Registry& registry;  // with the student's program, if there is one
  SecretChoices secret;
  ProgramMeter& meter;
  std::string submission;                                     // the folder with the answers
  bool reveal = false;                                        // for teachers: nothing is hidden
  api::Control control{};                                     // stops at the time limit
  const std::map<std::string, Registry>* clusters = nullptr;  // by cluster file

  const Registry& registry_of(const LabTest& test) const {
    return test.cluster.empty() || clusters == nullptr ? registry : clusters->at(test.cluster);
  }
  bool shows(const LabTest& test) const { return reveal || test.visibility == Visibility::visible; }
};

inline const std::string& reason_for_students(const Violation& violation) {
  return violation.plain_reason.empty() ? violation.reason : violation.plain_reason;
}

}  // namespace ordain::grader
