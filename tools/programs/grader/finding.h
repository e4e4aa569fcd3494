// The result of one test, before it is put into words.
#pragma once

#include <ordain/control.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "tools/programs/grader/lab/lab.h"
#include "tools/programs/grader/meter.h"
#include "tools/programs/grader/secret.h"

namespace ordain::grader {

BOOST_DEFINE_ENUM_CLASS(TestStatus, passed, failed, not_graded)

// A property of the run, or one of the grader's own rules.
enum class RuleKind : uint8_t {
  property,
  progress,
  limits,
  needs,
  build,
  answer,
  expose,
  catches,
  false_alarm
};

// A lab's property may have the name of one of the grader's rules, so code compares the kind.
struct Rule {
  RuleKind kind = RuleKind::property;
  std::string name{};  // as in lab.json and the reports; empty if no rule is broken

  bool operator==(const Rule&) const = default;
};

struct GraderRule {
  Rule rule;
  RuleText text;
};

// Returns the rules that the grader checks itself, beside the protocols' properties.
const std::vector<GraderRule>& grader_rules();

struct SeedTally {
  uint64_t planned = 0;
  uint64_t run = 0;
  uint64_t failed = 0;
};

// `reason` and `example` are empty if they would reveal a hidden run. A program can put any input
// of that run into a message, a fact or an error.
struct Finding {
  TestStatus status = TestStatus::passed;
  Rule rule{};
  std::string reason{};
  Hundredths score = 0;
  std::string example{};     // the text of a scenario whose seed shows the failure
  uint64_t fingerprint = 0;  // of the example's violation; 0 if there is none
  bool worth_shrinking = false;
  SeedTally visible{}, hidden{};
  std::string caveat{};  // why a pass shows less than the test intends

  // Returns whether the example has no violation of the rule: the rule is about the sum of a
  // search, or about the size of an answer.
  bool only_grader_checks() const {
    return fingerprint == 0 && (rule.kind == RuleKind::progress || rule.kind == RuleKind::limits);
  }
};

// Requires one of the grader's own rules.
Finding failure(RuleKind kind, std::string reason);
inline Finding ungraded(std::string reason) {
  return {TestStatus::not_graded, {}, std::move(reason)};
}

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
