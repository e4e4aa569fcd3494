#include "tools/cli/reports/checked_text.h"

#include <algorithm>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/run_bound.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/faults/byzantine_properties.h"
#include "sim/scenario/systems.h"
#include "sim/story/story.h"

namespace ordain::cli {
namespace {

// The textbook terms for properties, in the order in which a report prefers them.
constexpr std::pair<std::string_view, const char*> kPropertyTerms[] = {
    {"one_owner", "one owner per shard"},
    {"no_write_lost", "no lost writes"},
    {"ac1_agreement", "atomicity"},
    {"non_blocking", "no commit while a running site is uncertain"},
    {"agreement", "agreement"},
    {"validity", "validity"},
    {"linearizable", "linearizability"},
    {"strict_serializable", "strict serializability"},
    {"money_conserved", "no money lost or created by bank transfers"},
    {"election_safety", "election safety"},
    {"log_matching", "log matching"},
    {"leader_completeness", "leader completeness"},
    {"ring_agreement", "agreement on each key's owners"},
    {"siblings_concurrent", "correct sibling versions"},
    {"output_equals_reference", "the same output as a sequential run"},
    {"result_equals_serial", "the same results as a sequential run"}};

// Calls `visit` for each property that the scenario selects. Returns false if a protocol is
// unknown.
bool visit_properties(const RunReport& report,
                      const std::function<void(const PropertyEntry&, const ClusterPlan&)>& visit) {
  for (const ScenarioGroup& group : report.scenario.groups) {
    const Protocol* protocol = report.registry.find(group.protocol);
    if (protocol == nullptr) return false;
    const std::vector<PropertyEntry> entries = all_properties(*protocol, group.plan);
    for (const std::string& name : group.properties) {
      const auto has_name = [&](const PropertyEntry& entry) { return entry.name == name; };
      const auto entry = std::find_if(entries.begin(), entries.end(), has_name);
      if (entry == entries.end()) return false;
      visit(*entry, group.plan);
    }
  }
  return true;
}

// A program's run has the properties of all workloads and labs, but the facts of only a few.
bool may_report_any(const std::vector<const FactType*>& facts, const RunReport& report) {
  if (report.scenario.nodes.subject() == TestSubject::protocol) return !facts.empty();
  if (report.record == nullptr) return false;
  const auto is_wanted = [&](const KeyEvent& event) { return is_listed(event.fact, facts); };
  return std::any_of(report.record->events.begin(), report.record->events.end(), is_wanted);
}

// Leaves out the properties that can have no input, such as those of another workload.
std::vector<std::string> safety_properties(const RunReport& report) {
  const std::vector<std::string> unchecked = unchecked_properties(report);
  std::vector<std::string> out;
  visit_properties(report, [&](const PropertyEntry& entry, const ClusterPlan& plan) {
    if (is_listed(entry.name, unchecked)) return;
    if (entry.kind != PropertyKind::always || is_listed(entry.name, out)) return;
    const std::unique_ptr<Property> property = entry.make(plan);
    if (is_bound(entry.name, report.scenario.nodes) || may_report_any(property->facts(), report) ||
        property->as_state_invariant() != nullptr ||
        (property->wants_operations() && report.result.operations.invoked > 0)) {
      out.push_back(entry.name);
    }
  });
  return out;
}

std::string core_text(const RunReport& report) {
  const std::vector<NodeId>& core = report.result.core;
  std::vector<NodeId> healed, stopped;
  for (const NodeId node : report.names.groups().servers()) {
    (std::count(core.begin(), core.end(), node) > 0 ? healed : stopped).push_back(node);
  }
  if (stopped.empty()) return "checked with all servers healed";
  if (healed.empty()) return "checked with all servers stopped";
  return "checked with " + node_list(healed, report.names, ", ") + " healed and " +
         node_list(stopped, report.names, ", ") + " stopped";
}

// Returns what follows core_text().
std::string lateness_text(const RunReport& report) {
  const LivenessResult& liveness = report.result.liveness;
  const std::string waited = approximate_duration(liveness.waited) + " after healing";
  switch (liveness.outcome) {
    case LivenessOutcome::late:
      return "; late: recovered " + waited;
    case LivenessOutcome::never:
      return "; never recovered: still pending " + waited + " (/liveness/grace)";
    case LivenessOutcome::missed_deadline:
      return "; missed the deadline " + waited + " (/liveness/bound)";
    default:
      return "";
  }
}

}  // namespace

std::vector<std::string> unchecked_properties(const RunReport& report) {
  return switched_off_properties(report.scenario, report.registry, report.result.struck);
}

Blocks unchecked_row(const std::vector<std::string>& properties) {
  if (properties.empty()) return {};
  return row("unchecked", "once a server is Byzantine: " + some_of(properties));
}

std::string safety_text(const RunReport& report) {
  constexpr size_t kMostNamed = 4;
  const std::vector<std::string> names = safety_properties(report);
  std::vector<std::string> parts, others = names;
  for (const auto& [name, term] : kPropertyTerms) {
    if (std::erase(others, name) > 0) parts.emplace_back(term);
  }
  if (parts.empty() || system_called(report.registry, report.scenario.protocol) == nullptr) {
    for (const std::string& name : others) parts.push_back(words(name));
  }
  parts.resize(std::min(parts.size(), kMostNamed));
  if (const size_t more = names.size() - parts.size(); more > 0)
    parts.push_back("and " + count(more, "more invariant"));
  if (report.scenario.story && report.scenario.story->has_checks() &&
      !report.scenario.story->is_workload && !report.scenario.story->first_added)
    parts.insert(parts.begin(), "the story's expectations");
  const bool is_partial = report.result.verdict == Verdict::undecided && !parts.empty();
  return (is_partial ? "only in part: " : "") + join(parts, ", ");
}

std::string liveness_text(const RunReport& report) {
  const Scenario& scenario = report.scenario;
  const LivenessResult& liveness = report.result.liveness;
  const bool is_continued = scenario.story && scenario.story->first_added;
  if (is_continued && liveness.outcome == LivenessOutcome::unchecked) return "not checked";
  if (scenario.story && !scenario.liveness.on) return "";
  if (report.result.core.empty()) return report.is_brief ? "not checked" : "";
  if (scenario.nodes.is_cluster_file()) {
    if (liveness.outcome != LivenessOutcome::late || !report.conclusion.passed()) return "";
    return "late: recovered within " + approximate_duration(liveness.waited) + " of healing";
  }
  if (report.result.lacks_liveness_property)
    return "not checked: this run has no liveness property";
  if (report.is_brief && liveness.outcome == LivenessOutcome::unchecked) return "undecided";
  if (!report.is_brief || liveness.outcome != LivenessOutcome::on_time)
    return core_text(report) + lateness_text(report);
  if (liveness.waited.ns == 0) return "all work was done by the end of the run";
  const std::string work = liveness.ok_operations > 0 ? "served clients" : "finished its work";
  return "the cluster " + work + " within " + approximate_duration(liveness.waited) +
         (report.result.faults.empty() ? " in a final check" : " after the faults ended");
}

Blocks coverage_rows(const RunReport& report) {
  std::map<std::string, std::string> descriptions;
  visit_properties(report, [&](const PropertyEntry& entry, const ClusterPlan&) {
    descriptions[entry.name] = entry.about;
  });
  Blocks out;
  for (const bool is_reached : {true, false}) {
    const char* label = is_reached ? "reached" : "unreached";
    for (const auto& [name, times] : report.result.probes) {
      if ((times > 0) != is_reached) continue;
      const std::string text = descriptions[name].empty() ? words(name) : descriptions[name];
      out += row(std::exchange(label, ""),
                 is_reached ? text + " (" + count(times, "time") + ")" : text);
    }
  }
  return out;
}

}  // namespace ordain::cli
