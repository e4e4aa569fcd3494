#include "sim/explore/campaign/evidence.h"

#include <algorithm>
#include <array>
#include <set>

#include "sim/disk/disk_effect.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"

namespace ordain {
namespace {

// In the order of saved files.
constexpr std::array kEvidenceCounts{&Evidence::runs,
                                     &Evidence::invoked,
                                     &Evidence::ok,
                                     &Evidence::runs_without_ok,
                                     &Evidence::runs_ok_only_after_healing,
                                     &Evidence::recovered_runs,
                                     &Evidence::late_runs};

void count_fault_rules(const Scenario& scenario, const RunResult& result, bool aimed,
                       Evidence& out) {
  std::set<uint32_t> effective;
  for (const StruckFault& fault : result.struck) {
    if (fault.changed) effective.insert(fault.id.rule);
  }
  const auto note = [&](const char* list, uint32_t place, const FaultRule& rule, uint32_t id) {
    if (const auto* stop = rule.action.as<faults::Crash>(); stop != nullptr && stop->damage) {
      const std::string name = kDamagePrefix + stop->damage->file;
      out.faults[name] = result.faults.count(name);
    }
    // A fault that waits for a recovery or a rare call may have nothing to do.
    const bool is_optional =
        aimed || (rule.crash_point && rule.action.target()->kind == TargetKind::reporter);
    if (is_optional && !effective.contains(id)) return;
    out.faults[list + std::to_string(place) + " (" + std::string(rule.action.text().name) + ")"] =
        effective.count(id);
  };
  for (uint32_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultRule& rule = scenario.faults[i];
    note("/faults/", i, rule, rule.id == kByPlace ? i : rule.id);
  }
  for (uint32_t i = 0; i < scenario.swarm.rules.size(); ++i) {
    note("/swarm/faults/", i, scenario.swarm.rules[i], kFirstSwarmRule + i);
  }
}

void count_fault_rates(const Scenario& scenario, const RunResult& result, Evidence& out) {
  const auto note = [&](const char* name, Ratio rate, const std::optional<Range<Ratio>>& range,
                        bool happened) {
    if (rate.num > 0 || range) out.faults[name] = happened ? 1 : 0;
  };
  const LinkConfig& link = scenario.network.all;
  const DiskConfig& disk = scenario.disk;
  const SwarmSpec& swarm = scenario.swarm;
  note("loss", link.loss, swarm.loss, result.messages.lost > 0);
  note("duplicate", link.duplicate, swarm.duplicate, result.messages.duplicated > 0);
  // A corruption that the checksum detects is counted as a lost message.
  note("corrupt", link.corrupt, swarm.corrupt,
       result.faults.contains("corrupt") || result.messages.lost > 0);
  note("stall", disk.stall, swarm.stall, result.faults.contains("stall"));
  note("torn", disk.torn, swarm.torn, result.faults.contains("torn_write"));
  note("lying", disk.lying, swarm.lying, result.faults.contains("lying_fsync"));
  note("bit_rot", disk.bit_rot, swarm.bit_rot, result.faults.contains("bit_rot"));
}

std::vector<std::string> names_without_runs(const std::map<std::string, uint64_t>& counts) {
  std::vector<std::string> out;
  for (const auto& [name, runs] : counts) {
    if (runs == 0) out.push_back(name);
  }
  return out;
}

}  // namespace

void Evidence::add(const Evidence& more) {
  for (const auto member : kEvidenceCounts) this->*member += more.*member;
  longest_recovery = std::max(longest_recovery, more.longest_recovery);
  for (const auto& [name, times] : more.faults) faults[name] += times;
  watched_runs += more.watched_runs;
  runs_with_input += more.runs_with_input;
  for (const auto& [name, times] : more.operations) operations[name] += times;
}

std::vector<std::string> Evidence::faults_without_effect() const {
  return names_without_runs(faults);
}

std::vector<std::string> Evidence::operations_without_success() const {
  return names_without_runs(operations);
}

Evidence evidence_of(const Scenario& scenario, const RunResult& result, bool aimed) {
  Evidence out{.runs = 1, .invoked = result.operations.invoked, .ok = result.operations.ok};
  bool has_clients = out.invoked > 0;
  for (const ScenarioGroup& group : scenario.groups) has_clients |= group.plan.clients > 0;
  const LivenessResult& liveness = result.liveness;
  if (has_clients && out.ok == 0) out.runs_without_ok = 1;
  if (out.ok > 0 && out.ok == liveness.ok_operations) out.runs_ok_only_after_healing = 1;
  if (liveness.outcome == LivenessOutcome::late) out.late_runs = 1;
  if (liveness.outcome == LivenessOutcome::on_time || out.late_runs > 0) {
    out.recovered_runs = 1;
    out.longest_recovery = liveness.waited;
  }
  count_fault_rules(scenario, result, aimed, out);
  count_fault_rates(scenario, result, out);
  return out;
}

void write_evidence(WireWriter& out, const Evidence& evidence) {
  for (const auto member : kEvidenceCounts) out.number(evidence.*member);
  out.number(static_cast<uint64_t>(evidence.longest_recovery.ns));
  out.counts(evidence.faults);
}

void write_activity(WireWriter& out, const Evidence& evidence) {
  if (evidence.watched_runs == 0) return;
  out.number(evidence.watched_runs);
  out.number(evidence.runs_with_input);
  out.counts(evidence.operations);
}

Evidence read_evidence(WireReader& in) {
  Evidence out;
  if (in.at_end()) return out;
  for (const auto member : kEvidenceCounts) out.*member = in.number();
  out.longest_recovery.ns = static_cast<int64_t>(in.number());
  out.faults = in.counts();
  return out;
}

void read_activity(WireReader& in, Evidence& evidence) {
  if (in.at_end()) return;
  evidence.watched_runs = in.number();
  evidence.runs_with_input = in.number();
  evidence.operations = in.counts();
}

}  // namespace ordain
