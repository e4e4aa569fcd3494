#include "sim/scenario/in_vain.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/independent_groups.h"
#include "sim/scenario/reading.h"
#include "sim/scenario/site_name.h"

namespace ordain {
namespace {

// The earliest moment at which the rule can strike.
Time earliest(const FaultRule& rule) {
  const Trigger& trigger = rule.trigger;
  const Duration interval = trigger.kind == TriggerKind::every ? trigger.every_low : Duration{};
  const Time from = trigger.kind == TriggerKind::fact ? Time{} : trigger.at;
  return from + interval + trigger.after_low;
}

bool too_late(const FaultRule& rule, const Scenario& scenario) {
  return earliest(rule) > Time{} + scenario.duration;
}

// Why the rule changed nothing in this run, or "".
std::string idle_reason(const FaultRule& rule, uint32_t id, const RunResult& result,
                        const Heeded& heeded, bool ended) {
  bool struck = false;
  for (const StruckFault& fault : result.struck) {
    if (fault.id.rule != id) continue;
    if (heeded.changed(fault)) return "";
    struck = true;
  }
  if (struck) return std::string(rule.action.text().in_vain);
  if (!ended) return "";  // the run was over before
  return rule.trigger.kind == TriggerKind::fact
             ? "what it waits for was not reported, or there was nobody to strike"
             : "there was nobody to strike";
}

void check_faults(const Scenario& scenario, const RunResult& result, const Heeded& heeded,
                  bool ended, Reading& reading) {
  const Value* faults = scenario.tree.find("faults");
  if (faults == nullptr) return;
  const At list{*faults, nullptr, "/faults"};
  for (size_t i = 0; i < scenario.faults.size() && i < faults->items.size(); ++i) {
    const FaultRule& rule = scenario.faults[i];
    if (too_late(rule, scenario)) continue;  // told before
    const uint32_t id = rule.id == kByPlace ? static_cast<uint32_t>(i) : rule.id;
    const std::string reason = idle_reason(rule, id, result, heeded, ended);
    if (reason.empty()) continue;
    reading.problem(list.element(i), "this " + std::string(rule.action.text().name) +
                                         " changed nothing in this run: " + reason);
  }
}

// Those of messages and of faults can be told; how often a node or a disk has chosen is not known.
bool was_made(const Site& site, const Scenario& scenario, const Heeded& heeded) {
  if (site.stream == Stream::link) {
    return site.ordinal < heeded.sent(NodeId(site.a), NodeId(site.b));
  }
  if (site.stream != Stream::fault || !scenario.swarm.empty()) return true;
  for (uint32_t i = 0; i < scenario.faults.size(); ++i) {
    const uint32_t id = scenario.faults[i].id;
    if ((id == kByPlace ? i : id) == site.a) return true;
  }
  return site.a >= kFirstSwarmRule;  // the run's own
}

void check_overrides(const Scenario& scenario, const Heeded& heeded, Reading& reading) {
  const Value* overrides = scenario.tree.find("overrides");
  if (overrides == nullptr) return;
  const SiteNames names(scenario.nodes);
  for (const Key& key : overrides->keys) {
    Problem unused;
    const std::optional<Site> site = names.parse(key.name, unused);
    if (!site || was_made(*site, scenario, heeded)) continue;
    reading.problem(key.place, "/overrides" + pointer_step(key.name),
                    "this run made no choice of that name");
  }
}

}  // namespace

void Heeded::take(const TraceEvent& event) {
  switch (event.kind) {
    case EventKind::send: {
      uint64_t& sent = sent_[{event.node, event.peer}];
      sent = std::max(sent, event.a + 1);
      break;
    }
    case EventKind::start:
    case EventKind::crash:
    case EventKind::pause:
    case EventKind::resume:
    case EventKind::disk_fault:
      changes_.insert({event.time, event.kind, event.node});
      break;
    default:
      break;
  }
}

bool Heeded::changed(const StruckFault& fault) const {
  static const std::map<std::string_view, EventKind> kShownBy = {
      {faults::Crash::kText.name, EventKind::crash},
      {faults::Restart::kText.name, EventKind::start},
      {faults::Pause::kText.name, EventKind::pause},
      {faults::Resume::kText.name, EventKind::resume},
      {faults::Wipe::kText.name, EventKind::disk_fault}};
  const auto shown_by = kShownBy.find(fault.action.text().name);
  return shown_by == kShownBy.end() ||
         std::any_of(fault.nodes.begin(), fault.nodes.end(), [&](NodeId node) {
           return changes_.count({fault.time, shown_by->second, node}) > 0;
         });
}

uint64_t Heeded::sent(NodeId from, NodeId to) const {
  const auto found = sent_.find({from, to});
  return found == sent_.end() ? 0 : found->second;
}

std::vector<Problem> in_vain(const Scenario& scenario) {
  const Value* faults = scenario.tree.find("faults");
  if (scenario.repro() != nullptr) return {};
  Reading reading;
  warn_of_independent_groups(scenario, reading);
  if (faults == nullptr) return reading.problems();
  const At list{*faults, nullptr, "/faults"};
  for (size_t i = 0; i < scenario.faults.size() && i < faults->items.size(); ++i) {
    if (!too_late(scenario.faults[i], scenario)) continue;
    reading.problem(list.element(i),
                    "this fault never strikes: faults end at " + format_duration(scenario.duration),
                    "a longer \"duration\" includes it");
  }
  return reading.problems();
}

std::vector<Problem> in_vain(const Scenario& scenario, const RunResult& result,
                             const Heeded& heeded) {
  if (scenario.repro() != nullptr) return {};
  const bool ended = result.virtual_time >= Time{} + scenario.duration;
  Reading reading;
  check_faults(scenario, result, heeded, ended, reading);
  if (ended) check_overrides(scenario, heeded, reading);
  return reading.problems();
}

}  // namespace ordain
