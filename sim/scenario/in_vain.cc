#include "sim/scenario/in_vain.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/fault/message_fault.h"
#include "sim/fault/sampled_rules.h"
#include "sim/scenario/always_checked.h"
#include "sim/scenario/independent_groups.h"
#include "sim/scenario/reading.h"
#include "sim/scenario/site_name.h"
#include "sim/story/story.h"
#include "sim/world/byzantine_faults.h"

namespace ordain {
namespace {

bool is_sampled_setting(const Scenario& scenario, const std::string& pointer) {
  const std::string key = pointer.substr(1) + " ";
  return std::any_of(scenario.drawn.begin(), scenario.drawn.end(),
                     [&](const std::string& entry) { return entry.starts_with(key); });
}

// The earliest moment at which the rule can strike.
Time earliest(const FaultRule& rule) {
  const Trigger& trigger = rule.trigger;
  const Duration interval = trigger.kind == TriggerKind::every ? trigger.every_low : Duration{};
  const Time from = trigger.kind == TriggerKind::fact ? Time{} : trigger.at;
  return from + interval + trigger.after_low;
}

bool too_late(const FaultRule& rule, const Scenario& scenario) {
  if (scenario.story && scenario.story->earliest_end) return false;
  return earliest(rule) > Time{} + scenario.duration;
}

bool names_a_call(const FaultRule& rule) {
  return rule.crash_point && (rule.crash_point->call || !rule.crash_point->file.empty());
}

std::string unreached_stall_text(const StallSite& site) {
  if (!site.offset) return "no thread made the system call " + site.call;
  return "no thread reached offset " + std::to_string(*site.offset) + " of " +
         (site.function.empty() ? "" : site.function + " in ") +
         (site.library.empty() ? "the executable" : site.library) +
         ". A rebuilt program may lack that site; search again with --faults stall";
}

// Why the rule changed nothing in this run, or "".
std::string idle_reason(const FaultRule& rule, uint32_t id, const RunResult& result,
                        const Heeded& heeded, bool ended) {
  bool struck = false;
  std::string obstacle;
  for (const StruckFault& fault : result.struck) {
    if (fault.id.rule != id) continue;
    if (heeded.changed(fault)) return "";
    struck = true;
    if (obstacle.empty()) obstacle = fault.obstacle;
  }
  if (!obstacle.empty()) return obstacle;
  if (struck && !ended && rule.action.lasts()) {  // it may have been about to have an effect
    const auto changed = [&](const StruckFault& f) { return f.id.rule == id && f.changed; };
    if (std::any_of(result.struck.begin(), result.struck.end(), changed)) return "";
  }
  if (struck && !ended && message_fault(rule.action) != nullptr) return "";
  if (struck) return std::string(rule.action.text().in_vain);
  if (result.limited_rules.count(id) > 0) return "\"max_down\" allows no further server to stop";
  if (!ended) return "";  // the run was over before
  if (!is_in_every_run(rule)) return "";
  if (awaits_single_message(rule.action)) {  // a recurring one may find no traffic of its kind
    return rule.trigger.times == 1 ? std::string(rule.action.text().in_vain) : "";
  }
  if (const faults::Stall* stall = rule.action.stall())
    return stall->site.empty() ? "" : unreached_stall_text(stall->site);
  if (const faults::Byzantine* fault = rule.action.byzantine();
      fault != nullptr && rule.trigger.kind == TriggerKind::at &&
      fault->amount != faults::Byzantine::Amount::count)
    return kToleranceUsedUp;
  if (rule.crash_point && !names_a_call(rule)) return "";  // a sampled call may not occur
  if (rule.crash_point) return "no target made the call of its \"crash_point\"";
  const std::string nobody = rule.action.as<faults::Partition>() != nullptr
                                 ? "its target matched no node, or it separated no two nodes"
                                 : "its target matched no node";
  if (message_fault(rule.action) != nullptr && rule.trigger.kind == TriggerKind::at) {
    return nobody + " at " + format_duration({rule.trigger.at.ns}) +
           R"(; begin it later, with "at" or "when")";
  }
  if (!rule.trigger.step.empty()) return "no step matched its trigger, or " + nobody;
  if (rule.trigger.message) return "no message matched its trigger, or " + nobody;
  return rule.trigger.kind == TriggerKind::fact
             ? "the fact that triggers it was not reported, or " + nobody
             : nobody;
}

// Whether a crash was injected, and lost none of the messages that it names.
bool has_idle_unsent(const FaultRule& rule, uint32_t id, const RunResult& result) {
  const auto* crash = rule.action.as<faults::Crash>();
  if (crash == nullptr || !crash->unsent_to || crash->unsent_to->kind == TargetKind::any)
    return false;
  return std::any_of(result.struck.begin(), result.struck.end(), [&](const StruckFault& fault) {
    return fault.id.rule == id && !fault.action.as<faults::Crash>()->unsent_to;
  });
}

void check_fault(const At& at, const FaultRule& rule, uint32_t id, const RunResult& result,
                 const Heeded& heeded, bool ended, Reading& reading) {
  const std::string reason = idle_reason(rule, id, result, heeded, ended);
  const bool once = rule.trigger.times == 1;
  if (reason.empty() && once && result.limited_rules.count(id) > 0) {
    reading.problem(
        at, "this crash spared some of its targets: \"max_down\" allows no further server to stop");
  }
  if (reason.empty() && once && has_idle_unsent(rule, id, result)) {
    reading.problem(at, "\"unsent_to\" changed nothing in this run: no such message was in flight",
                    "", R"(trigger the crash with "when": {"sent": TYPE})");
  }
  const auto at_call = [&](const StruckFault& fault) { return fault.id.rule == id && fault.call; };
  if (reason.empty() && ended && names_a_call(rule) &&
      std::none_of(result.struck.begin(), result.struck.end(), at_call)) {
    reading.problem(at,
                    "no target made the call of this \"crash_point\" in time, so the fault was "
                    "injected without it");
  }
  if (reason.empty()) return;
  reading.problem(at, "this " + std::string(rule.action.text().name) +
                          " changed nothing in this run: " + reason);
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
    check_fault(list.element(i), rule, id, result, heeded, ended, reading);
  }
}

// An entry that never fired makes the run undecided, unless an expected violation came first.
void check_story(const Scenario& scenario, const RunResult& result, const Heeded& heeded,
                 Reading& reading) {
  const Value* events = scenario.tree.find("events");
  if (!scenario.story || events == nullptr) return;
  if (!result.violations.empty() && scenario.expect.verdict == Verdict::violation) {
    for (uint32_t i = 0; i < scenario.story->written(); ++i) {
      if (!scenario.story->entries[i].is_check() || heeded.has_result(*scenario.story, i)) continue;
      reading.problem(At{*events, nullptr, "/events"}.element(i),
                      "this expectation was not checked, because a violation ended the run");
    }
  }
  const At list{*events, nullptr, "/events"};
  std::set<uint32_t> injected;
  for (const StruckFault& fault : result.struck) injected.insert(fault.id.rule);
  for (const StoryNote& note : result.story_notes) {
    if (note.kind == StoryNote::Kind::missed) injected.erase(story_rule(note.entry));
    if (note.kind == StoryNote::Kind::ignored_event)
      reading.problem(list.element(note.entry), note.text);
  }
  for (const FaultRule& rule : scenario.story->rules) {
    if (!injected.contains(rule.id) || entry_of_rule(rule.id) >= events->items.size()) continue;
    check_fault(list.element(entry_of_rule(rule.id)), rule, rule.id, result, heeded, true, reading);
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
  for (const Key& key : scenario.absent_overrides) {
    reading.problem(key.place, "/overrides" + pointer_step(key.name),
                    "this run made no choice of that name",
                    "its nodes are " + allowed_nodes(scenario.nodes));
  }
  const SiteNames names(scenario.nodes);
  for (const Key& key : overrides->keys) {
    Problem unused;
    const std::optional<Site> site = names.parse(key.name, unused);
    if (!site || was_made(*site, scenario, heeded)) continue;
    reading.problem(key.place, "/overrides" + pointer_step(key.name),
                    "this run made no choice of that name");
  }
}

// Returns the pointer to a group's "config".
std::string config_pointer(const Scenario& scenario, const ScenarioGroup& group) {
  const Value* groups = scenario.tree.find("groups");
  if (groups == nullptr || group.name.empty()) return "/config";
  std::string name = group.name;  // "shard2" may come from the key "shard"
  while (!name.empty() && groups->find(name) == nullptr) name.pop_back();
  return "/groups" + pointer_step(name) + "/config";
}

void check_steps(const Scenario& scenario, const Heeded& heeded, Reading& reading) {
  for (size_t g = 0; g < scenario.groups.size(); ++g) {
    const ScenarioGroup& group = scenario.groups[g];
    if (!group.unused_steps) continue;
    for (const Problem& step :
         group.unused_steps(group.plan, heeded.facts(static_cast<uint16_t>(g)))) {
      const std::string pointer = config_pointer(scenario, group) + step.place;
      // A sampled setting may matter in other runs, so the user has nothing to correct.
      if (is_sampled_setting(scenario, pointer)) continue;
      const Value* value = scenario.tree.at_pointer(pointer);
      reading.problem(value != nullptr ? value->place : Place{}, pointer,
                      (group.name.empty() ? "" : group.name + ": ") + step.message, step.allowed);
    }
  }
}

bool lists(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// Whether the fault applies to the link. A ring has no sides, and may apply to any link.
bool applies_to(const FaultNote& note, NodeId from, NodeId to) {
  if (!note.from.empty()) return from != to && lists(note.from, from) && lists(note.to, to);
  const auto one_end = [&](const auto& side) { return lists(side, from) != lists(side, to); };
  return note.sides.empty() || std::count_if(note.sides.begin(), note.sides.end(), one_end) == 2;
}

// Whether the event is one that the fault, which began with `fault`, has an effect on.
bool is_affected(const TraceEvent& event, const TraceEvent& fault) {
  const EventKind kind = event.kind;
  switch (fault.kind) {
    case EventKind::partition:
      return kind == EventKind::drop &&
             static_cast<DropCause>(event.detail) == DropCause::partition &&
             applies_to(*fault.note, event.peer, event.node);
    case EventKind::hold:
      return kind == EventKind::hold && event.payload &&
             applies_to(*fault.note, event.node, event.peer);
    case EventKind::link:
      return kind == EventKind::send && applies_to(*fault.note, event.node, event.peer);
    case EventKind::slow:
      return event.node == fault.node && (kind == EventKind::deliver || kind == EventKind::timer);
    default:
      return event.node == fault.node &&
             (kind == EventKind::write || kind == EventKind::crash || kind == EventKind::start ||
              (kind == EventKind::log && event.payload.as<LogLine>().remark == Remark::data_loss) ||
              (kind == EventKind::disk_fault &&
               static_cast<DiskFault>(event.detail) < DiskFault::changed));
  }
}

// Whether the event begins a fault that has an effect only if the nodes give it the occasion.
bool needs_traffic(const TraceEvent& event) {
  if (!event.note->messages.empty()) return false;  // the world knows whether it selected any
  const std::vector<std::string>& settings = event.note->settings;
  if (event.kind == EventKind::disk_fault) {  // reads, which use the throughput, are not traced
    return static_cast<DiskFault>(event.detail) == DiskFault::changed &&
           std::find(settings.begin(), settings.end(), "throughput") == settings.end();
  }
  return event.kind == EventKind::partition || event.kind == EventKind::hold ||
         event.kind == EventKind::link || event.kind == EventKind::slow;
}

}  // namespace

void Heeded::take(const TraceEvent& event) {
  if (event.kind == EventKind::send) {
    uint64_t& sent = sent_[{event.node, event.peer}];
    sent = std::max(sent, event.a + 1);
  } else if (event.kind == EventKind::fact && event.fact.type != nullptr) {
    std::vector<FactEvent>& kept = facts_[{event.channel, event.fact.type->name}];
    if (kept.size() < kFactsKeptForWarnings) {
      kept.push_back({event.fact, kNoNode, event.time, event.number, event.channel, event.node});
    }
  } else if (is_story_event(event)) {
    story_events_.insert(event.a);
  }
  if (event.note || !waiting_.empty()) watch(event);
}

// An action also has an event at its beginning.
bool Heeded::has_result(const StorySpec& story, uint32_t entry) const {
  return story_events_.count(entry) > (story.entries[entry].has_pattern() ? 0U : 1U);
}

void Heeded::watch(const TraceEvent& event) {
  constexpr size_t kMostWatched = 64;  // further faults count as used
  const auto stop_watching = [&](uint64_t strike) {
    std::erase_if(waiting_, [&](const TraceEvent& fault) { return fault.note->strike == strike; });
  };
  if (event.kind == EventKind::phase) waiting_.clear();
  for (const TraceEvent& fault : waiting_) {
    if (is_affected(event, fault)) unused_.erase(fault.note->strike);
  }
  std::erase_if(waiting_,
                [&](const TraceEvent& fault) { return unused_.count(fault.note->strike) == 0; });
  if (!event.note) return;
  const uint64_t strike = event.note->strike;
  if (event.note->ends) return stop_watching(strike);
  if (!needs_traffic(event)) return;
  if (waiting_.size() == kMostWatched) {
    unused_.erase(strike);
    return;
  }
  waiting_.push_back(event);
  unused_.insert(strike);
}

bool Heeded::changed(const StruckFault& fault) const {
  return fault.changed && unused_.count(fault.id.packed()) == 0;
}

std::vector<FactEvent> Heeded::facts(uint16_t group) const {
  std::vector<FactEvent> out;
  for (auto kept = facts_.lower_bound({group, ""});
       kept != facts_.end() && kept->first.first == group; ++kept) {
    out.insert(out.end(), kept->second.begin(), kept->second.end());
  }
  std::sort(out.begin(), out.end(),
            [](const FactEvent& a, const FactEvent& b) { return a.event < b.event; });
  return out;
}

uint64_t Heeded::sent(NodeId from, NodeId to) const {
  const auto found = sent_.find({from, to});
  return found == sent_.end() ? 0 : found->second;
}

// These are mistakes in the protocol, so they have no place in the scenario.
std::vector<Problem> unhandled_warnings(const UnhandledMessages& unhandled) {
  std::vector<Problem> out;
  for (const auto& [names, count] : unhandled) {
    const std::string node = names.first.substr(0, names.first.find('>'));  // of a template
    const std::string& message = names.second;
    out.push_back({"",
                   node + " received " + std::to_string(count) + " " + message +
                       (count == 1 ? " message" : " messages") + " that no handler took",
                   "",
                   "add " + message + " to " + node + "::Messages with a handler, or to " + node +
                       "::IgnoredMessages"});
  }
  return out;
}

bool may_be_in_vain(const Scenario& scenario) {
  const auto has_steps = [](const ScenarioGroup& group) {
    return group.unused_steps && !group.unused_steps(group.plan, {}).empty();
  };
  return !scenario.faults.empty() || scenario.story || !scenario.overrides.empty() ||
         !scenario.absent_overrides.empty() ||
         std::any_of(scenario.groups.begin(), scenario.groups.end(), has_steps);
}

std::vector<Problem> in_vain(const Scenario& scenario) {
  const Value* faults = scenario.tree.find("faults");
  if (scenario.repro() != nullptr) return {};
  Reading reading;
  warn_of_independent_groups(scenario, reading);
  const Value* properties = scenario.tree.find("properties");
  for (size_t i = 0; properties != nullptr && i < properties->items.size(); ++i) {
    const std::string& name = properties->items[i].text;
    if (!name.starts_with('-') || !is_always_checked(name.substr(1))) continue;
    reading.problem(
        At{*properties, nullptr, "/properties"}.element(i),
        name.substr(1) + " is always checked, so this entry has no effect",
        name == "-no_crash" ? R"(the setting "restart" allows a program to exit)" : "remove it");
  }
  for (size_t i = 0; faults && i < scenario.faults.size() && i < faults->items.size(); ++i) {
    if (!too_late(scenario.faults[i], scenario)) continue;
    reading.problem(
        At{*faults, nullptr, "/faults"}.element(i),
        "this fault is never injected: faults end at " + format_duration(scenario.duration),
        "a longer \"duration\" includes it");
  }
  std::vector<Problem> out = reading.problems();
  if (scenario.story)
    out.insert(out.end(), scenario.story->warnings.begin(), scenario.story->warnings.end());
  return out;
}

std::vector<Problem> in_vain(const Scenario& scenario, const RunResult& result,
                             const Heeded& heeded) {
  std::vector<Problem> out = unhandled_warnings(result.unhandled);
  if (scenario.repro() != nullptr) return out;
  const bool ended = result.virtual_time >= Time{} + scenario.duration;
  Reading reading;
  // Faults that the seed has sampled need not have an effect.
  if (!is_sampled_setting(scenario, "/faults"))
    check_faults(scenario, result, heeded, ended, reading);
  check_story(scenario, result, heeded, reading);
  if (ended) check_steps(scenario, heeded, reading);
  if (ended) check_overrides(scenario, heeded, reading);
  for (Problem& problem : reading.problems()) out.push_back(std::move(problem));
  return out;
}

std::map<uint32_t, std::string> missed_faults(const Scenario& scenario, const RunResult& result) {
  std::map<uint32_t, const StruckFault*> struck;
  for (const StruckFault& fault : result.struck) struck.emplace(fault.id.rule, &fault);
  std::map<uint32_t, std::string> out;
  for (uint32_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultRule& rule = scenario.faults[i];
    if (rule.trigger.times != 1 || !is_in_every_run(rule) || too_late(rule, scenario)) continue;
    const uint32_t id = rule.id == kByPlace ? i : rule.id;
    const StruckFault* fault = struck.contains(id) ? struck[id] : nullptr;
    std::string reason;
    if (fault == nullptr && earliest(rule) > result.virtual_time) {
      reason = "the run ended earlier";
    } else if (fault == nullptr || message_fault(rule.action) != nullptr) {
      reason = idle_reason(rule, id, result, {}, true);
    } else if (names_a_call(rule) && !fault->call) {
      reason = "no target made the call of its \"crash_point\" in time";
    }
    if (!reason.empty()) out[i] = reason;
  }
  return out;
}

}  // namespace ordain
