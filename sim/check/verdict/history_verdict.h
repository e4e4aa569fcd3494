// Checks the history of an `ordain test` by the plan that it carries (check_plan.h). The test's
// properties and `ordain check` both come here, so they agree.
#pragma once

#include <string>
#include <vector>

#include "sim/check/claim.h"
#include "sim/check/conclusion/rules.h"

namespace ordain::check::verdict {

struct CheckRequest;
struct Judgement;

enum class TestRule : uint8_t {
  progress,      // enough operations succeeded for the other rules to mean anything
  availability,  // the plan's share of the operations succeeded
  consistency,   // the history fits the workload or the model
  prefix,        // a running test has no violation of `consistency` that must remain one
};

// The result of one rule, in the terms of a run: with servers and times.
struct Ruling {
  enum class Kind : uint8_t { holds, violated, undecided };

  Kind kind = Kind::holds;
  std::string reason{};
  std::string signature{};             // saved fingerprints depend on it
  std::vector<uint32_t> operations{};  // that prove the violation
  bool lacks_results = false;          // undecided because of the system, and not of the checker
  std::string plain_reason{};          // see Violation::plain_reason
  std::vector<uint32_t> related{};     // further witnesses, which may end after the violation
  std::vector<VerdictReason> objections{};  // of which `reason` is the first
  Claim claim{};
  bool is_too_high = false;  // a counter's value, which then has a fingerprint of its own

  static Ruling violation(std::vector<uint32_t> operations, std::string signature,
                          std::string reason) {
    return {Kind::violated, std::move(reason), std::move(signature), std::move(operations)};
  }
  static Ruling undecided(std::string reason) { return {Kind::undecided, std::move(reason)}; }
  static Ruling too_few_results(std::string reason) {
    return {Kind::undecided, std::move(reason), "", {}, true};
  }
};

// Applies the rules of these scopes from the table. A workload's history must have its servers.
Ruling rule_on_successes(const History& history, const TestPlan& plan, RuleScope first,
                         RuleScope last);

// Applies one rule. Throws InputError if an operation or the initial state does not fit the model.
Ruling judge_test(TestRule rule, History history);

// Applies all rules. The request's budgets and options take precedence over the plan's.
Judgement judge_test(const CheckRequest& request, History history);

// Returns whether a workload's error says that a cas has found another value.
inline bool is_cas_mismatch(const Value& error) {
  const std::string_view code = is_pair(error) ? error.items()[0].text() : "";
  return code == "precondition-failed" || code == "key-does-not-exist";
}

// Returns whether the history has a plan, and the request names no other model or property.
bool follows_test_plan(const CheckRequest& request, const History& history);

}  // namespace ordain::check::verdict
