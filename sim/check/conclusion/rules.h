// The table of the rules that can keep a test from passing (tools/docs/architecture.md).
#pragma once

#include "sim/check/conclusion/conclusion.h"
#include "sim/check/verdict/check_plan.h"
#include "sim/core/group.h"

namespace ordain {

// When a rule is applied.
//   reported  it has no function: a property, a limit or a comparison of runs reports it
//   input     to a history, before its checker
//   history   to a history, after its checker
//   recovery  likewise, but it needs the times of the faults, which a saved history lacks
//   run       to a run that nothing else has decided
//   campaign  to all runs together, if each has passed; a single run is a campaign too
enum class RuleScope : uint8_t { reported, input, history, recovery, run, campaign };

// What a run lacks if the rule objects. A shrunk repro may lack both. One run of a lab's search may
// lack results, but not its recovery.
enum class RunLack : uint8_t { nothing, results, recovery };

// The values that rules read. The caller sets the first, and those of its scope.
struct RuleInput {
  TestSubject subject = TestSubject::protocol;
  const check::History* history = nullptr;
  const check::verdict::TestPlan* plan = nullptr;
  // Of a run.
  uint64_t ok_before_healing = 0, ok_after_healing = 0;
  bool is_unanswered = false, has_faults = false, has_disk_faults = false;
  // Of a campaign.
  const Evidence* evidence = nullptr;
  bool has_disk_budget = true, may_be_blocked = false;
  bool has_uncounted_faults = false;  // beyond those of Evidence::faults
  bool takes_clients = false;         // the protocol has a workload
  bool is_single_run = false;         // not a series, even of one seed
  // The entries of Evidence::operations that stand for all the work of a group.
  std::vector<std::string> group_work{};
  // A single run that may be blocked, or leave an entry idle: it is saved, or was staged by hand,
  // or is one seed of a swarm, whose other seeds make up for it.
  bool may_be_idle = false;
  bool story_has_checks = false;
  std::vector<uint32_t> demanded_entries{};  // of the story; some run must exercise each
  std::string idle_fault{};                  // which named fault acted in no run, and why
  // A setting that the default swarm's faults would have outlasted, but for the cost.
  std::string time_beyond_faults{};
  bool has_continuation = false, checks_liveness = false;
  bool needs_inputs = false;  // each of the user's properties must have had something to check
};

struct RuleRow {
  enum Subjects : uint8_t { protocol = 1, workload = 2, cluster = 4, programs = 6, all = 7 };

  VerdictRule rule;
  api::Status status;
  RuleScope scope = RuleScope::reported;
  Subjects subjects = all;  // a bit for each TestSubject
  RunLack lack = RunLack::nothing;
  std::string (*objection)(const RuleInput&) = nullptr;  // returns "" if the rule is kept
};

const RuleRow& row_of(VerdictRule rule);

// Returns the objections of the rules whose scope lies between `first` and `last`.
std::vector<VerdictReason> apply_rules(const RuleInput& input, RuleScope first, RuleScope last);

}  // namespace ordain
