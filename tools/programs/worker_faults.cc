#include "tools/programs/worker_faults.h"

#include <algorithm>

#include "protocols/cluster/jobs/job.h"
#include "sim/base/error.h"
#include "sim/fault/fault_table.h"
#include "tools/programs/job_span.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::programs {
namespace {

using cluster::WorkerWrites;

Value rule_after_write(const char* field, Value condition) {
  constexpr int64_t kMostInjections = 3;
  return Value::object().with(
      "when", Value::object()
                  .with("fact", Value::string(std::string(kFactType<WorkerWrites>.name)))
                  .with("where", Value::object().with(field, std::move(condition)))
                  .with("times", Value::number(kMostInjections)));
}

// Adds one fault at any time, and those after the writes whose samples meet the condition.
void add_worker_stops(const char* kind, Value samples, const char* share, const Nemesis& nemesis,
                      Value& rules) {
  const Value lasts = range_value(seconds(1), kLongestJobFault);
  const bool has_writes = nemesis.cluster->worker_writes > 0;
  rules.items.push_back(Value::object()
                            .with("at", duration_value(nemesis.start))
                            .with("after", range_value({}, nemesis.time_limit))
                            .with(kind, Value::string("any"))
                            .with("for", lasts)
                            .with("share_of_runs", Value::string(share)));
  if (!has_writes) return;
  rules.items.push_back(rule_after_write("sample", std::move(samples))
                            .with(kind, Value::string("reporter"))
                            .with("for", lasts)
                            .with("share_of_runs", Value::string(share)));
}

bool applies_to_workers(const SelectedFault& fault) {
  const NemesisKind kind = fault.row->kind;
  return kind == NemesisKind::automatic || kind == NemesisKind::none ||
         kind == NemesisKind::pause || kind == NemesisKind::process_kill;
}

void check_worker_faults(const FaultSelection& faults) {
  for (const SelectedFault& fault : faults.all()) {
    if (applies_to_workers(fault)) continue;
    throw InputError(faults.flag() + " " + fault.word,
                     Problem{"", "this fault cannot hit workers that share a machine", "",
                             R"(use pause or kill, or set "shared_machine": false)"});
  }
}

// The worker's own node refuses the kinds that only a cluster's servers support.
bool reaches_workers(const Action& action) {
  if (const auto* crash = action.as<faults::Crash>()) return !crash->damage;
  const FaultSupport& support = row_of(action).support;
  return support.workers || !support.programs;
}

}  // namespace

std::vector<std::string> worker_faults_among(const std::vector<std::string>& words) {
  const FaultSelection faults(words, TestSubject::cluster, {}, FaultOption::faults);
  std::vector<std::string> out;
  for (const SelectedFault& fault : faults.all()) {
    if (applies_to_workers(fault)) out.push_back(fault.word);
  }
  return out;
}

void add_worker_faults(Value& scenario, const Nemesis& nemesis) {
  const bool pauses = nemesis.faults.has_any({NemesisKind::automatic, NemesisKind::pause});
  const bool kills = nemesis.faults.has_any({NemesisKind::automatic, NemesisKind::process_kill});
  check_worker_faults(nemesis.faults);
  // Each kind selects about two writes of a run, from its own end of the samples.
  const auto writes = static_cast<int64_t>(nemesis.cluster->worker_writes);
  const int64_t all = WorkerWrites::kSamples, selected = 2 * all / std::max<int64_t>(writes, 4);
  Value rules = Value::array();
  if (pauses)
    add_worker_stops("pause", Value::object().with("<", Value::number(selected)), "100%", nemesis,
                     rules);
  if (kills) {
    const bool is_required =
        nemesis.faults.is_exact() && nemesis.faults.has(NemesisKind::process_kill);
    add_worker_stops("kill", Value::object().with(">=", Value::number(all - selected)),
                     pauses && !is_required ? "50%" : "100%", nemesis, rules);
  }
  if (pauses && writes > 0) {
    // A slow worker does the most harm if it continues while another one repeats its task.
    rules.items.push_back(rule_after_write("after_wait", Value::boolean(true))
                              .with("after", range_value({}, milliseconds(2)))
                              .with("resume", Value::string("paused"))
                              .with("share_of_runs", Value::string("50%")));
  }
  scenario.set("faults", std::move(rules));
}

void require_worker_faults(const Scenario& scenario) {
  std::vector<Problem> problems;
  const auto refuse = [&](const std::string& place, const std::string& subject) {
    problems.push_back({place, subject + " cannot hit workers that share a machine", "",
                        R"(use "kill" or "pause" in /faults, or set "shared_machine": false)"});
  };
  for (size_t i = 0; i < scenario.faults.size(); ++i) {
    if (!reaches_workers(scenario.faults[i].action))
      refuse("/faults/" + std::to_string(i), "this fault");
  }
  SwarmSpec swarm = scenario.swarm;
  std::erase_if(swarm.rules, [](const FaultRule& rule) { return reaches_workers(rule.action); });
  if (!swarm.empty()) refuse("/swarm", "some of these faults");
  for (const char* place :
       {"/network/loss", "/network/duplicate", "/network/corrupt", "/network/links", "/clocks"}) {
    if (scenario.tree.at_pointer(place) != nullptr) refuse(place, "this fault");
  }
  if (!problems.empty()) throw InputError("--set", std::move(problems));
}

}  // namespace ordain::programs
