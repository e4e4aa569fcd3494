#include "tools/programs/grader/run_rules.h"

#include <algorithm>

#include "protocols/maelstrom/client.h"
#include "protocols/maelstrom/driver.h"
#include "protocols/maelstrom/server.h"
#include "protocols/maelstrom/statistics.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/rules.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/run/export/event_text.h"

namespace ordain::grader {
namespace {

constexpr Duration kStartPhase = milliseconds(50);  // clients send nothing earlier

std::string reported_text(const std::string& fact, uint64_t times) {
  // Ordain derives these facts from those that the handouts name.
  static const std::map<std::string, std::string> derived{
      {"term_advanced", R"("term")"},
      {"became_candidate", R"("voted" for themselves)"},
      {"snapshot_taken", R"("snapshot" for one that they took)"},
      {"snapshot_installed", R"("snapshot" for one that they installed)"},
      {"snapshot_loaded", R"("snapshot" for one that they loaded)"}};
  return "the servers reported " + (derived.contains(fact) ? derived.at(fact) : to_json(fact)) +
         " " + count(times, "time");
}

// Each of these two returns "" if the run keeps the rule.
std::string exceeded_limit(const Maximums& most, const RunResult& result, const RunCounts& counts,
                           uint64_t disk_bytes) {
  const auto limit = [](const std::string& amount) { return ", and the limit is " + amount; };
  if (most.messages && counts.messages() > *most.messages) {
    return "the servers sent " + count(counts.messages(), "message") +
           limit(std::to_string(*most.messages)) + counts.commonest_message();
  }
  const uint64_t operations = std::max<uint64_t>(result.operations.invoked, 1);
  const auto each =
      static_cast<Hundredths>((counts.messages() * 100 + operations - 1) / operations);
  if (most.messages_per_operation && each > *most.messages_per_operation) {
    return "the servers sent " + hundredths_text(each) + " messages per operation" +
           limit(hundredths_text(*most.messages_per_operation)) + counts.commonest_message();
  }
  for (const auto& [fact, times] : most.facts) {
    if (counts.facts(fact) <= times) continue;
    return reported_text(fact, counts.facts(fact)) + limit(std::to_string(times));
  }
  if (!most.disk_bytes || disk_bytes <= *most.disk_bytes) return "";
  return "a server's files had " + count(disk_bytes, "byte") +
         limit(std::to_string(*most.disk_bytes));
}

std::string slow_element(std::optional<Duration> most, const RunResult& result,
                         const ClusterPlan& plan) {
  if (!most) return "";
  const auto set = maelstrom::statistics(plan.workload, result.history).set;
  if (!set || set->stable_latencies.empty() || set->stable_latencies.back() <= *most) return "";
  return "a read lacked an element " + format_seconds(set->stable_latencies.back().ns) +
         " after it was acknowledged, and the limit is " + format_duration(*most);
}

// The runner finds these by CPU time and real memory, so its own wording varies with the machine.
std::string runaway_text(ProgramEnd end) {
  switch (end) {
    case ProgramEnd::too_much_memory:
      return "a server used too much memory";
    case ProgramEnd::too_much_output:
      return "a server kept writing output or files without waiting";
    case ProgramEnd::too_many_threads:
      return "a server started too many threads or processes";
    default:
      return "a server kept computing without waiting; it may be in an endless loop";
  }
}

Finding abandoned_run(const RunResult& result, const RunCounts& counts, uint64_t most_events) {
  const UndecidedKind kind = result.undecided_cause.kind;
  if (kind == UndecidedKind::out_of_memory) return ungraded("the grader ran out of memory");
  if (kind != UndecidedKind::event_limit) return failure(RuleKind::limits, result.undecided);
  return failure(RuleKind::limits, "the run reached its limit of " + count(most_events, "event") +
                                       " at " + format_seconds(result.virtual_time.ns) +
                                       counts.commonest_message());
}

// A checker is undecided either because too few operations succeeded, or because of its own limits.
Finding undecided_run(const RunResult& result, const ClusterPlan& plan) {
  const Undecided& cause = result.undecided_cause;
  if (cause.property == "operations_succeed" && plan.clients == 0) return {};
  if (cause.property == "operations_succeed" && cause.kind == UndecidedKind::still_progressing) {
    return failure(RuleKind::progress,
                   "at " + format_seconds(result.virtual_time.ns) +
                       ", after the faults had ended, a client's request was still "
                       "unanswered or kept failing");
  }
  const bool lacks_results = cause.kind == UndecidedKind::too_few_results ||
                             cause.kind == UndecidedKind::still_progressing;
  return lacks_results ? failure(RuleKind::progress, cause.reason)
                       : ungraded("the run is undecided: " + result.undecided);
}

}  // namespace

void RunCounts::take(const TraceEvent& event, const Groups& groups) {
  traffic_.take(event, groups);
  if (event.kind != EventKind::fact) return;
  const std::string name(event.fact.type->name);
  ++facts_[name];
  ++node_facts_[{name, event.node.value}];
}

uint64_t RunCounts::facts(std::string_view name) const {
  const auto found = facts_.find(name);
  return found == facts_.end() ? 0 : found->second;
}

std::string RunCounts::facts_by_server(const std::string& name, const Scenario& scenario) const {
  std::vector<std::string> parts;
  for (const NodeId server : scenario.nodes.servers()) {
    const auto found = node_facts_.find({name, server.value});
    parts.push_back(scenario.nodes.name(server) + ": " +
                    std::to_string(found == node_facts_.end() ? 0 : found->second));
  }
  return parts.size() < 2 || facts(name) == 0 ? "" : " (" + join(parts, ", ") + ")";
}

bool is_reported_fact(std::string_view name) {
  return !is_listed(
      name, {kFactType<maelstrom::Initialized>.name, kFactType<maelstrom::ClientFinished>.name,
             kFactType<maelstrom::FaultCue>.name});
}

bool RunCounts::program_reported() const {
  return std::any_of(facts_.begin(), facts_.end(),
                     [](const auto& entry) { return is_reported_fact(entry.first); });
}

std::string RunCounts::commonest_message() const {
  const auto [type, times] = traffic_.servers.most_frequent();
  if (times == 0) return "";
  return "; the most frequent message is " + to_json(type) + " (" + count(times, "time") + ")";
}

Scenario with_event_limit(const Grading& grading, const LabTest& test) {
  const Scenario& scenario = test.scenario;
  const uint64_t events = std::min(scenario.limits.events, test.limits.events);
  return read_scenario(scenario.tree, scenario.source, grading.registry_of(test),
                       {"/limits/events=" + std::to_string(events)});
}

std::string missing_progress(const Minimums& least, uint64_t ok, uint64_t invoked,
                             const RunCounts& counts, const Scenario* scenario) {
  const std::string succeeded =
      std::to_string(ok) + " of " + count(invoked, "operation") + " succeeded, and ";
  if (ok < least.ok) return succeeded + "at least " + std::to_string(least.ok) + " must";
  if (ok * least.ok_share.den < invoked * least.ok_share.num) {
    if (least.ok_share.num == least.ok_share.den) return succeeded + "all must";
    return succeeded + "at least " + format_ratio(least.ok_share) + " must";
  }
  for (const auto& [fact, fewest] : least.facts) {
    if (counts.facts(fact) >= fewest) continue;
    const std::string each = scenario == nullptr ? "" : counts.facts_by_server(fact, *scenario);
    return reported_text(fact, counts.facts(fact)) + each + ", and the minimum is " +
           std::to_string(fewest);
  }
  if (ok > 0 || counts.program_reported()) return "";
  return "no operation succeeded, and the servers reported no fact";
}

bool fails_at_start(const RunResult& result) {
  if (result.violations.empty()) return false;
  const Violation& violation = result.violations.front();
  return violation.property == "initializes" || violation.time.ns <= kStartPhase.ns;
}

Finding judge_run(const Grading& grading, const LabTest& test, const CountedRun& run) {
  const auto& [scenario, result, counts] = run;
  const ClusterPlan& plan = scenario.group().plan;
  const ProgramMeter& meter = grading.meter;
  if (!result.violations.empty()) {
    const Violation& violation = result.violations.front();
    const bool is_stuck = !test.cluster.empty() && violation.property == "recovers";
    const std::string& reason = reason_for_students(violation);
    Finding out =
        is_stuck ? failure(RuleKind::progress, reason)
                 : Finding{TestStatus::failed, {RuleKind::property, violation.property}, reason};
    out.fingerprint = violation.fingerprint;
    out.worth_shrinking = is_sanitizer_report(violation) || !fails_at_start(result);
    return out;
  }
  if (counts.facts(kFactType<maelstrom::DriverBroken>.name) > 0) return ungraded(result.undecided);
  if (meter.stopped > ProgramEnd::killed) return ungraded(runaway_text(meter.stopped));
  if (meter.stopped != ProgramEnd::running) return ungraded(result.undecided);  // after a gap
  if (result.undecided_cause.gave_up()) {
    return abandoned_run(result, counts, scenario.limits.events);
  }
  const uint64_t ok = result.operations.ok;
  const Minimums least = test.search ? Minimums{0, {}, test.search->each_run} : test.progress;
  std::string reason = missing_progress(least, ok, result.operations.invoked, counts, &scenario);
  if (!reason.empty() && (!test.search || !least.facts.empty()))
    return failure(RuleKind::progress, reason);
  reason = exceeded_limit(test.limits, result, counts, meter.disk_bytes);
  if (reason.empty()) reason = slow_element(test.limits.stable_latency, result, plan);
  if (!reason.empty()) return failure(RuleKind::limits, reason);
  for (const VerdictReason& objection : result.objections) {
    const bool is_stuck = row_of(objection.rule).lack == RunLack::recovery;
    if (is_stuck && (test.search || !test.cluster.empty()))
      return failure(RuleKind::progress, objection.text);
  }
  // The clients and the admin tasks are the teacher's, so a server has kept them waiting.
  if (!test.cluster.empty() &&
      is_listed(result.undecided_cause.property,
                {"becomes_ready", "clients_finish", "maintenance_finishes", "recovers"})) {
    return failure(RuleKind::progress, result.undecided_cause.reason);
  }
  const bool lacks_results = result.undecided_cause.kind == UndecidedKind::too_few_results;
  if (result.undecided.empty() || (test.search && lacks_results)) return {};
  return undecided_run(result, plan);
}

Finding with_example(const Grading& grading, const LabTest& test, Finding finding,
                     bool has_hidden_seed, std::string example) {
  if (!grading.shows(test) || (has_hidden_seed && !grading.reveal)) {
    const bool is_runaway = grading.meter.stopped > ProgramEnd::killed;
    return {finding.status, finding.rule, is_runaway ? finding.reason : ""};
  }
  finding.example = std::move(example);
  return finding;
}

}  // namespace ordain::grader
