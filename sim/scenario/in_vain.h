// Settings that have no effect. A saved run's own are exempt, because shrinking leaves some behind.
#pragma once

#include <map>
#include <vector>

#include "sim/base/error.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Returns whether it has a written fault that UnusedFaults must watch.
bool may_meet_no_work(const Scenario& scenario);

// Returns a warning for each type of message that a kind of node received and did not handle.
std::vector<Problem> unhandled_warnings(const UnhandledMessages& unhandled);

// Returns whether nobody has written its faults and entries as a test: the scenario is a saved run
// or a playground, or Ordain has chosen its faults.
bool is_staged(const Scenario& scenario);
// Returns whether the entry at the pointer is meant as a test. In a staged scenario, only those
// that the user's options have written or changed are.
bool is_demanded(const Scenario& scenario, const std::string& pointer);
// Returns whether its seed samples faults or settings, so that other seeds have other runs.
bool is_sampled(const Scenario& scenario);
bool expects_idle_faults(const Scenario& scenario);
// A `heal` or `release` only makes sure that no such fault is left.
bool may_find_nothing(const Action& action);

// Returns what no run can do as it is written, such as a fault after the end. No run of such a
// scenario passes. It still opens, because earlier releases have accepted it.
std::vector<Problem> scenario_mistakes(const Scenario& scenario);
void refuse_mistakes(const Scenario& scenario);  // throws them as an InputError
// Returns the doubts that leave its verdict true. A playground's mistakes are among them.
std::vector<Problem> scenario_warnings(const Scenario& scenario);

// What became of a written fault, an override or a scripted step in one run.
struct FaultEffect {
  Place place;
  std::string pointer, kind;
  bool has_acted = false;
  std::string why_idle{};  // empty if it has acted, or need not act in every run
  bool may_be_idle = false;
  bool is_demanded = true;
  bool is_rare = false;  // many runs may end without it
};
std::vector<FaultEffect> written_faults(const Scenario& scenario, const RunResult& result);

// Returns the warnings about a run: idle faults that do not decide its verdict, doubts about a
// job's data, and messages that no handler took. Without `has_verdict`, it has all idle faults.
std::vector<Problem> run_warnings(const Scenario& scenario, const RunResult& result,
                                  bool has_verdict);

// Returns why the run did not inject each single fault as it is written, by position in "faults".
std::map<uint32_t, std::string> missed_faults(const Scenario& scenario, const RunResult& result);

}  // namespace ordain
