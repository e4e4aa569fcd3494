// Parts of the library's functions that its own files and the command line share. Not public.
#pragma once

#include <ordain/run.h>

#include <string>
#include <vector>

#include "sim/base/text.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/record/run_record.h"
#include "sim/run/export/history_lines.h"

namespace ordain::api {

// These two are the only ways in which an outcome gets its status.
template <class Outcome>
void set_conclusion(Outcome& outcome, Conclusion conclusion) {
  outcome.status = conclusion.status();
  outcome.conclusion = std::move(conclusion);
}
template <class Outcome>
void add_reason(Outcome& outcome, const VerdictReason& reason) {
  outcome.conclusion.add(reason);
  outcome.status = outcome.conclusion.status();
}
inline VerdictReason interruption() {
  return {VerdictRule::completion, "the test was interrupted"};
}
// Records the result of a determinism check.
void set_divergence(RunOutcome& run, std::optional<Divergence> divergence);

inline void begin_stage(const Control& control, const char* name) {
  if (control.stopped()) throw Interrupted{};
  control.report({name, 0, 0, name});
}

std::vector<Problem> unhandled_in_runs(const Evidence& evidence);

using ordain::saved_violation;

// Does what run() does, and also gives the summary from which the conclusion comes.
RunOutcome run_summarized(const Registry& registry, const PreparedRun& prepared,
                          const RunOptions& options, RunSummary& summary);

// Runs the scenario twice more for each of its mutants, up to the time `until`.
std::vector<MutantActivity> find_mutant_activity(const Registry& registry, const Scenario& scenario,
                                                 const RunSpec& spec, uint64_t seed, Time until);

// Describes each group's store, so that a checker of the exported history starts from its state.
std::vector<HistoryStore> history_stores(const Registry& registry, const Scenario& scenario);

// Returns the node with this name. Throws InputError, with `option` as its source.
NodeId parse_node(const std::string& option, const std::string& text, const Groups& nodes);

// Returns the scenario tree of a repro of the run, with its cause if that is known.
Value repro_tree(const Scenario& scenario, const RunResult& result,
                 const std::optional<ToldWhy>& cause);
Value cause_value(const ToldWhy& why);

}  // namespace ordain::api
