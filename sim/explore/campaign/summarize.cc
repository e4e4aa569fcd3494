// Reduces a run's result to the verdict and the evidence that a campaign keeps.
#include <algorithm>

#include "sim/core/story_account.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/campaign/fault_account.h"
#include "sim/explore/campaign/fault_rule_label.h"
#include "sim/explore/campaign/run_summary.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/message_fault.h"
#include "sim/fault/sampled_rules.h"
#include "sim/run/undecided_label.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/story/story.h"

namespace ordain {
namespace {

void count_fault_rules(const Scenario& scenario, const RunResult& result, bool aimed,
                       Evidence& out) {
  std::set<uint32_t> effective;
  for (const StruckFault& fault : result.struck) {
    if (fault.changed) effective.insert(fault.id.rule);
  }
  const auto note = [&](bool of_swarm, uint32_t place, const FaultRule& rule, uint32_t id) {
    if (const auto* stop = rule.action.as<faults::Crash>(); stop != nullptr && stop->damage) {
      const std::string& pattern = stop->damage->file;
      out.damage[pattern] = result.damage.count(pattern);
    }
    // A fault that waits for a recovery, a rare call or a datagram may have nothing to do.
    const bool is_optional =
        aimed || (!is_in_every_run(rule) && scenario.nodes.subject() != TestSubject::protocol) ||
        (of_swarm && scenario.swarm.has_every_kind) ||
        (awaits_single_message(rule.action) && rule.trigger.times != 1) ||
        (rule.crash_point && rule.action.target()->kind == TargetKind::reporter);
    if (is_optional && !effective.contains(id)) return;
    out.faults[fault_rule_label(of_swarm, place, rule)] = effective.count(id);
  };
  for (uint32_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultRule& rule = scenario.faults[i];
    note(false, i, rule, rule.id == kByPlace ? i : rule.id);
  }
  for (uint32_t i = 0; i < scenario.swarm.rules.size(); ++i) {
    note(true, i, scenario.swarm.rules[i], kFirstSwarmRule + i);
  }
  if (!scenario.story) return;
  for (const FaultRule& rule : scenario.story->rules) {
    const uint32_t index = entry_of_rule(rule.id);
    if (scenario.story->entries[index].kind != StoryEntry::Kind::fault) continue;
    const std::string name(rule.action.text().name);
    out.faults[scenario.story->pointer(index) + " (" + name + ")"] = effective.count(rule.id);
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

// The default swarm's rule is optional, and selects no server in a cluster that is too small.
void count_byzantine_runs(const Scenario& scenario, const RunResult& result, Evidence& out) {
  for (const FaultRule& rule : scenario.swarm.rules) {
    if (rule.action.as<faults::Byzantine>()) out.faults["byzantine"] = 0;
  }
  for (const StruckFault& fault : result.struck) {
    if (fault.action.as<faults::Byzantine>() && fault.changed) out.faults["byzantine"] = 1;
  }
}

StoryEvidence story_evidence_of(const StorySpec& story, const RunResult& result) {
  StoryEvidence out{1, story.is_workload ? 1U : 0U, result.verdict == Verdict::pass ? 1U : 0U};
  for (size_t i = 0; i < story.entries.size(); ++i) {
    if (story.entries[i].is_check()) out.checks[i].label = story.entries[i].label();
  }
  for (const StoryNote& note : result.story_notes) {
    const bool is_excused = note.kind == StoryNote::Kind::excused;
    if (note.kind == StoryNote::Kind::held) out.checks[note.entry].held = 1;
    if (is_excused) out.checks[note.entry].excused = 1;
    if (note.kind == StoryNote::Kind::ignored_event && !story.is_workload)
      out.checks[note.entry].ignored_event = note.text;
    if (is_excused || note.kind == StoryNote::Kind::missed) out.as_written = 0;
  }
  return out;
}

// A story that passes by its expected violation lists the expectations that it has not checked.
std::shared_ptr<StoryAccount> listed_account(const Scenario& scenario, const RunResult& result) {
  if (!result.story_account || !scenario.story || result.violations.empty() ||
      scenario.repro() != nullptr || !scenario.expect.met(result.verdict, result.violations))
    return result.story_account;
  auto out = std::make_shared<StoryAccount>(*result.story_account);
  for (uint32_t i = 0; i < scenario.story->written(); ++i) {
    if (scenario.story->entries[i].is_check()) out->entries[i].outcomes.front().unlisted = 0;
  }
  return out;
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
  // Programs have rules of their own about progress, and their users cannot add such a property.
  if (result.lacks_liveness_property && scenario.nodes.subject() == TestSubject::protocol)
    out.findings.runs_without_liveness_property = 1;
  if (result.ends_in_recovery && result.violations.empty())
    out.findings.runs_ending_in_recovery = 1;
  out.passing_runs = result.verdict == Verdict::pass ? 1 : 0;
  for (const auto& [names, times] : result.unhandled) out.unhandled[names] = 1;
  out.runs_with_messages = result.messages.sent > 0 && !scenario.groups.back().of_groups ? 1 : 0;
  out.runs_without_model = result.lacks_model ? 1 : 0;
  for (const auto& [text, times] : result.known_failures) {
    out.known_failures[text] = times > 0 ? 1 : 0;
  }
  count_fault_rules(scenario, result, aimed, out);
  count_fault_rates(scenario, result, out);
  count_byzantine_runs(scenario, result, out);
  out.fault_kinds = observe_fault_kinds(scenario, result, aimed);
  out.findings.inputs = result.inputs;
  if (scenario.story && scenario.story->is_drawn) return out;  // no other run has its entries
  const bool continues_story = scenario.story && scenario.story->first_added > 0U;
  if (can_be_workload(scenario) || continues_story)
    out.story = story_evidence_of(*scenario.story, result);
  out.story.account = listed_account(scenario, result);
  return out;
}

LossContext loss_context_of(const RunResult& result) {
  if (result.violations.empty()) return LossContext::none;
  const Claim& claim = result.violations.front().claim;
  if (claim.observation.empty()) return LossContext::none;  // a lost update may look like any read
  const Time since = claim.since.value_or(Time{});
  if (result.last_data_loss && *result.last_data_loss >= since) {
    const bool has_disk_fault = !result.damage.empty() || result.faults.contains(kDiskError);
    return has_disk_fault ? LossContext::disk_fault : LossContext::dropped_data;
  }
  const bool restarts =
      std::any_of(result.struck.begin(), result.struck.end(), [&](const StruckFault& fault) {
        return fault.time >= since && row_of(fault.action).harm == FaultHarm::process;
      });
  return restarts ? LossContext::restart : LossContext::none;
}

}  // namespace

RunSummary summarize(const Scenario& scenario, const RunResult& result, bool aimed) {
  RunSummary out;
  out.learned.seed = result.seed;
  out.verdict = result.verdict;
  out.undecided = result.undecided;
  out.undecided_by = undecided_rule(result);
  if (result.verdict == Verdict::undecided) out.undecided_signature = undecided_signature(result);
  out.can_shrink_undecided = shrinkable_label(result).has_value();
  out.is_storm = result.undecided_cause.kind == UndecidedKind::message_limit;
  out.violations = result.violations;
  out.digest = result.digest;
  out.counts = {result.events, result.struck.size(), result.operations.invoked,
                scenario.group().plan.servers};
  out.probes = result.probes;
  if (scenario.nodes.subject() != TestSubject::protocol) out.loss_context = loss_context_of(result);
  out.evidence = evidence_of(scenario, result, aimed);
  return out;
}

bool had_faults(const RunSummary& summary) {
  const std::map<std::string, uint64_t>& kinds = summary.evidence.faults;  // also loss and the like
  return summary.counts.faults > 0 || never_counted(kinds).size() < kinds.size();
}

}  // namespace ordain
