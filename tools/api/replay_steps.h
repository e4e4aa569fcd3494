// The parts of replay() that its modes share.
#pragma once

#include <ordain/replay.h>

namespace ordain::api {

bool has_same_verdict(const Repro& repro, const RunResult& result);

// Replays a run that crashed or hung its process.
RunOutcome replay_in_worker(const Registry& registry, const PreparedRun& prepared,
                            const Repro& repro, const Control& control);

// Returns why a run without a violation did not inject saved faults, by their position in "faults".
std::map<uint32_t, std::string> faults_not_injected(const RunOutcome& run);

// Loads a tree with the options, such as --set, with which `repro` was loaded. Throws InputError.
Scenario load_like(const Registry& registry, const Scenario& repro, Value tree);

// Gives the outcome's last trial the violation of its run: the saved property's, if there is one.
void note_violation(const RunResult& result, ReplayOutcome& out);

// Repeats the search that led to the repro `given`, whose unshrunk run is `found`. If that is
// shrunk too, the default swarm stands in for its campaign. Returns false if no search is possible.
bool search_for_failure(const Registry& registry, const Scenario& given, const Scenario& found,
                        const ReplayOptions& how, ReplayOutcome& out);

// Implements ReplayMode::expect_pass.
ReplayOutcome judge_fix(const Registry& registry, PreparedRun prepared, const Repro& saved,
                        const ReplayOptions& how);

}  // namespace ordain::api
