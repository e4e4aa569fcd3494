// Parts of the library's functions that its own files and the command line share. Not public.
#pragma once

#include <ordain/run.h>

#include <string>
#include <vector>

namespace ordain::api {

// `undecided` counts the undecided runs among the `unexpected` ones.
Status status_of_runs(uint64_t unexpected, uint64_t undecided);

// Does what run_seeds() does, with `simulate` making each run.
SeedsOutcome run_seeds_with(const Registry& registry, const Scenario& scenario, Seeds seeds,
                            const SeedsOptions& options,
                            const std::function<RunResult(const PreparedRun&)>& simulate);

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
