#include "sim/scenario/in_vain.h"

#include <algorithm>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/message_fault.h"
#include "sim/fault/sampled_rules.h"
#include "sim/run/unused_faults.h"
#include "sim/scenario/always_checked.h"
#include "sim/scenario/independent_groups.h"
#include "sim/scenario/reading.h"
#include "sim/scenario/site_name.h"
#include "sim/scenario/story/continuation.h"
#include "sim/scenario/swarm/pinned_settings.h"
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

bool too_late(Time time, const Scenario& scenario) {
  if (scenario.story && scenario.story->earliest_end) return false;
  return time > Time{} + scenario.duration;
}

bool too_late(const FaultRule& rule, const Scenario& scenario) {
  return too_late(earliest(rule), scenario);
}

// An option that shortens a saved run must not take its faults away.
bool is_cut_off(const FaultRule& rule, const Scenario& scenario) {
  return too_late(rule, scenario) && is_demanded(scenario, "/duration");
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

// Programs may need no message to serve their clients, and a partition tests just that.
bool has_effect(const StruckFault& fault, const Scenario& scenario) {
  const bool has_programs = scenario.nodes.subject() != TestSubject::protocol;
  return fault.changed && !fault.met_no_work && (!fault.met_no_message || has_programs);
}

// Why the rule changed nothing in this run, or "".
std::string idle_reason(const FaultRule& rule, uint32_t id, const Scenario& scenario,
                        const RunResult& result, bool ended) {
  bool struck = false;
  std::string obstacle;
  for (const StruckFault& fault : result.struck) {
    if (fault.id.rule != id) continue;
    if (has_effect(fault, scenario)) return "";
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
  if (const auto* stall = rule.action.as<faults::Stall>())
    return stall->site.empty() ? "" : unreached_stall_text(stall->site);
  if (const auto* fault = rule.action.as<faults::Byzantine>();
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

// A scenario that `ordain test` has saved has many rules of each kind with sampled times, which may
// overlap, and some that only a share of its runs have.
bool is_one_of_a_schedule(const FaultRule& rule, const Scenario& scenario,
                          const RunResult& result) {
  if (scenario.nodes.subject() == TestSubject::protocol || scenario.story) return false;
  const auto is_alike = [&](const StruckFault& fault) {
    return fault.action.text().name == rule.action.text().name && has_effect(fault, scenario);
  };
  const bool has_sampled_time =
      rule.trigger.kind == TriggerKind::every ||
      (rule.trigger.kind == TriggerKind::at && rule.trigger.after_high.ns > 0);
  return !is_in_every_run(rule) ||
         (has_sampled_time && std::any_of(result.struck.begin(), result.struck.end(), is_alike));
}

FaultEffect outcome_of(const FaultRule& rule, uint32_t id, const Scenario& scenario,
                       const RunResult& result, bool ended) {
  FaultEffect out{{}, "", std::string(rule.action.text().name)};
  bool is_struck = false, is_at_call = false;
  for (const StruckFault& fault : result.struck) {
    if (fault.id.rule != id) continue;
    is_struck = true;
    is_at_call |= fault.call != nullptr;
    out.has_acted |= has_effect(fault, scenario);
  }
  out.may_be_idle = may_find_nothing(rule.action);
  if (!out.has_acted && is_one_of_a_schedule(rule, scenario, result)) return out;
  if (!is_struck && ended && (too_late(rule, scenario) || earliest(rule) > result.virtual_time)) {
    out.why_idle = "the faults ended before its time";
  } else if (!out.has_acted) {
    out.why_idle = idle_reason(rule, id, scenario, result, ended);
  } else if (rule.trigger.times == 1 && has_idle_unsent(rule, id, result)) {
    out.why_idle = R"(no message of its "unsent_to" was in flight; trigger the crash with )"
                   R"("when": {"sent": TYPE})";
  } else if (ended && names_a_call(rule) && !is_at_call) {
    out.why_idle = R"(no target made the call of its "crash_point" in time)";
  }
  out.has_acted &= out.why_idle.empty();
  return out;
}

bool has_ended(const Scenario& scenario, const RunResult& result) {
  return result.verdict == Verdict::pass || result.virtual_time >= Time{} + scenario.duration;
}

// Returns the positions in "faults" of the rules that the user has written.
std::vector<uint32_t> written_rules(const Scenario& scenario) {
  const Value* faults = scenario.tree.find("faults");
  std::vector<uint32_t> out;
  if (faults == nullptr || is_sampled_setting(scenario, "/faults")) return out;
  for (uint32_t i = 0; i < scenario.faults.size() && i < faults->items.size(); ++i) {
    if (scenario.repro() != nullptr && !has_value_from_option(faults->items[i]) &&
        !is_cut_off(scenario.faults[i], scenario))
      continue;
    if (!scenario.requested.has_generated_rules || faults->items[i].place.line == 0)
      out.push_back(i);
  }
  return out;
}

// Those of messages and of faults can be told; how often a node or a disk has chosen is not known.
bool was_made(const Site& site, const Scenario& scenario, const RunResult& result) {
  if (site.stream == Stream::link) return !is_listed(site, result.unsent_overrides);
  if (site.stream != Stream::fault || !scenario.swarm.empty()) return true;
  for (uint32_t i = 0; i < scenario.faults.size(); ++i) {
    const uint32_t id = scenario.faults[i].id;
    if ((id == kByPlace ? i : id) == site.a) return true;
  }
  return site.a >= kFirstSwarmRule;  // the run's own
}

void add_overrides(const Scenario& scenario, const RunResult& result,
                   std::vector<FaultEffect>& out) {
  const Value* overrides = scenario.tree.find("overrides");
  if (overrides == nullptr || !has_ended(scenario, result)) return;
  const auto add = [&](const Key& key, bool is_made) {
    out.push_back({key.place, "/overrides" + pointer_step(key.name), "override", is_made,
                   is_made ? "" : "the run made no choice of that name"});
  };
  for (const Key& key : scenario.absent_overrides) add(key, false);
  const SiteNames names(scenario.nodes);
  for (const Key& key : overrides->keys) {
    Problem unused;
    if (const std::optional<Site> site = names.parse(key.name, unused))
      add(key, was_made(*site, scenario, result));
  }
}

// An entry that never fired has its reason in the story's account.
void add_story_faults(const Scenario& scenario, const RunResult& result,
                      std::vector<FaultEffect>& out) {
  if (!scenario.story) return;
  std::set<uint32_t> injected;
  for (const StruckFault& fault : result.struck) injected.insert(fault.id.rule);
  for (const StoryNote& note : result.story_notes) {
    if (note.kind == StoryNote::Kind::missed) injected.erase(story_rule(note.entry));
  }
  for (const FaultRule& rule : scenario.story->rules) {
    const std::string pointer = scenario.story->pointer(entry_of_rule(rule.id));
    const Value* entry = scenario.tree.at_pointer(pointer);
    if (!injected.contains(rule.id) || entry == nullptr) continue;
    out.push_back(outcome_of(rule, rule.id, scenario, result, true));
    out.back().place = entry->place;
    out.back().pointer = pointer;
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

// Returns the written steps of all groups, with their whole pointers.
std::vector<ScriptedStep> written_steps(const Scenario& scenario,
                                        const std::vector<FactEvent>& facts) {
  std::vector<ScriptedStep> out;
  for (size_t g = 0; g < scenario.groups.size(); ++g) {
    const ScenarioGroup& group = scenario.groups[g];
    if (!group.scripted_steps.judge) continue;
    std::vector<FactEvent> own = facts;
    std::erase_if(own, [&](const FactEvent& event) { return event.group != g; });
    for (ScriptedStep& step : group.scripted_steps.judge(group.plan, own)) {
      step.pointer.insert(0, config_pointer(scenario, group));
      const std::string list = step.pointer.substr(0, step.pointer.rfind('/'));
      if (scenario.tree.at_pointer(step.pointer) != nullptr && !is_sampled_setting(scenario, list))
        out.push_back(std::move(step));
    }
  }
  return out;
}

// Each step waits for the one before, so a swarm's faults keep the last ones from many runs.
void add_steps(const Scenario& scenario, const RunResult& result, std::vector<FaultEffect>& out) {
  if (!result.step_facts || !has_ended(scenario, result)) return;
  for (const ScriptedStep& step : written_steps(scenario, *result.step_facts)) {
    out.push_back({scenario.tree.at_pointer(step.pointer)->place, step.pointer, step.kind,
                   step.why_idle.empty(), step.why_idle, false, true, is_sampled(scenario)});
  }
}

void add_job_warnings(const Scenario& scenario, const ScenarioGroup& group, Reading& reading) {
  if (group.job_warnings == nullptr) return;
  for (const Problem& doubt : group.job_warnings(group.plan)) {
    const std::string pointer = config_pointer(scenario, group) + doubt.place;
    // A sampled setting may matter in other runs, so the user has nothing to correct.
    if (is_sampled_setting(scenario, pointer)) continue;
    const Value* value = scenario.tree.at_pointer(pointer);
    reading.problem(value != nullptr ? value->place : Place{}, pointer,
                    (group.name.empty() ? "" : group.name + ": ") + doubt.message, doubt.allowed);
  }
}

bool may_vary(const Scenario& scenario, const std::string& pointer) {
  const Value* swarm = scenario.tree.find("swarm");
  Value ranges = swarm != nullptr ? *swarm : Value::object();
  return !scenario.drawn.empty() || pin_setting(ranges, pointer);
}

// Clients reach both sides of a partition that does not name them.
bool parts_a_single_server(const FaultRule& rule, const Groups& nodes) {
  const auto* partition = rule.action.as<faults::Partition>();
  if (partition == nullptr || nodes.servers().size() > 1) return false;
  std::vector<std::vector<NodeId>> sides = partition->groups;
  for (const Target* target : {&partition->target, &partition->other}) {
    if (target->kind == TargetKind::any_client || target->kind == TargetKind::reporter)
      return false;
    sides.push_back(target->nodes);
  }
  const auto is_server = [&](NodeId node) { return nodes.is_server(node); };
  return std::all_of(sides.begin(), sides.end(), [&](const std::vector<NodeId>& side) {
    return std::all_of(side.begin(), side.end(), is_server);
  });
}

void note_impossible_faults(const Scenario& scenario, Reading& reading) {
  for (const uint32_t i : written_rules(scenario)) {
    const At list{*scenario.tree.find("faults"), nullptr, "/faults"};
    const FaultRule& rule = scenario.faults[i];
    if (may_find_nothing(rule.action) ||
        !(is_cut_off(rule, scenario) || is_demanded(scenario, list.element(i).pointer())))
      continue;
    if (too_late(rule, scenario) && !may_vary(scenario, "/duration")) {
      reading.problem(
          list.element(i),
          "this fault is never injected: faults end at " + format_duration(scenario.duration), "",
          R"(let it begin earlier, or set a longer "duration")");
    } else if (parts_a_single_server(rule, scenario.nodes) && !may_vary(scenario, "/nodes")) {
      reading.problem(list.element(i), "a partition needs two servers", "",
                      R"(remove it, or raise "nodes")");
    }
  }
  for (const ScriptedStep& step : written_steps(scenario, {})) {
    if (!too_late(step.earliest, scenario) || may_vary(scenario, "/duration") ||
        !is_demanded(scenario, step.pointer))
      continue;
    return reading.problem(
        scenario.tree.at_pointer(step.pointer)->place, step.pointer,
        "this step comes too late: faults end at " + format_duration(scenario.duration), "",
        R"(let it begin earlier, or set a longer "duration")");
  }
}

}  // namespace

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

bool may_meet_no_work(const Scenario& scenario) {
  const auto has_any = [](const std::vector<FaultRule>& rules) {
    return std::any_of(rules.begin(), rules.end(),
                       [](const FaultRule& rule) { return UnusedFaults::concerns(rule.action); });
  };
  return (has_any(scenario.faults) || (scenario.story && has_any(scenario.story->rules))) &&
         scenario.nodes.subject() == TestSubject::protocol &&
         (scenario.repro() == nullptr || scenario.requested.has_options);
}

bool is_staged(const Scenario& scenario) {
  return scenario.repro() != nullptr || scenario.has_chosen_faults ||
         scenario.tree.find("playground") != nullptr || has_continuation(scenario.tree);
}

bool is_demanded(const Scenario& scenario, const std::string& pointer) {
  if (!is_staged(scenario)) return true;
  if (!scenario.requested.has_options || scenario.has_chosen_faults) return false;
  const Value* entry = scenario.tree.at_pointer(pointer);
  return entry != nullptr && has_value_from_option(*entry);
}

bool is_sampled(const Scenario& scenario) {
  const Value* swarm = scenario.tree.find("swarm");
  return !scenario.swarm.empty() || !scenario.drawn.empty() ||
         (swarm != nullptr && !(swarm->is(Value::Kind::object) && swarm->keys.empty())) ||
         (scenario.story && (scenario.story->is_workload || scenario.story->is_drawn));
}

bool expects_idle_faults(const Scenario& scenario) {
  const Value* expects = scenario.tree.at_pointer("/expect/idle_faults");
  return expects != nullptr && expects->flag;
}

bool may_find_nothing(const Action& action) {
  return action.as<faults::Heal>() != nullptr || action.as<faults::Release>() != nullptr;
}

std::vector<Problem> scenario_mistakes(const Scenario& scenario) {
  if (is_staged(scenario) && (!scenario.requested.has_options || scenario.has_chosen_faults))
    return {};
  Reading reading;
  const Value* properties = scenario.tree.find("properties");
  for (size_t i = 0; properties != nullptr && i < properties->items.size(); ++i) {
    const std::string& name = properties->items[i].text;
    if (!name.starts_with('-') || !is_always_checked(name.substr(1)) ||
        !is_demanded(scenario, "/properties/" + std::to_string(i)))
      continue;
    reading.problem(
        At{*properties, nullptr, "/properties"}.element(i),
        name.substr(1) + " is always checked, so this entry has no effect", "",
        name == "-no_crash" ? R"(the setting "restart" allows a program to exit)" : "remove it");
  }
  // The violation that it expects may well come first.
  if (scenario.expect.verdict == Verdict::pass) note_impossible_faults(scenario, reading);
  std::vector<Problem> out = reading.problems();
  if (!scenario.story) return out;
  for (const Problem& mistake : scenario.story->mistakes) {
    if (!is_staged(scenario) || !mistake.option.empty()) out.push_back(mistake);
  }
  return out;
}

void refuse_mistakes(const Scenario& scenario) {
  if (std::vector<Problem> mistakes = scenario_mistakes(scenario); !mistakes.empty())
    throw InputError(scenario.source, std::move(mistakes));
}

std::vector<Problem> scenario_warnings(const Scenario& scenario) {
  if (scenario.repro() != nullptr) return {};
  Reading reading;
  warn_of_independent_groups(scenario, reading);
  std::vector<Problem> out = reading.problems();
  if (!scenario.story) return out;
  const StorySpec& story = *scenario.story;
  out.insert(out.end(), story.warnings.begin(), story.warnings.end());
  if (is_staged(scenario)) out.insert(out.end(), story.mistakes.begin(), story.mistakes.end());
  return out;
}

std::vector<FaultEffect> written_faults(const Scenario& scenario, const RunResult& result) {
  std::vector<FaultEffect> out;
  if (scenario.repro() != nullptr && !scenario.requested.has_options) return out;
  for (const uint32_t i : written_rules(scenario)) {
    const FaultRule& rule = scenario.faults[i];
    out.push_back(outcome_of(rule, rule.id == kByPlace ? i : rule.id, scenario, result,
                             has_ended(scenario, result)));
    out.back().place = scenario.tree.find("faults")->items[i].place;
    out.back().pointer = "/faults/" + std::to_string(i);
  }
  add_overrides(scenario, result, out);
  add_story_faults(scenario, result, out);
  add_steps(scenario, result, out);
  for (FaultEffect& fault : out) fault.is_demanded = is_demanded(scenario, fault.pointer);
  std::erase_if(out, [&](const FaultEffect& fault) {  // nobody has written these
    return !fault.is_demanded &&
           (scenario.repro() != nullptr || fault.pointer.starts_with("/continuation/"));
  });
  return out;
}

std::vector<Problem> run_warnings(const Scenario& scenario, const RunResult& result,
                                  bool has_verdict) {
  std::vector<Problem> out = unhandled_warnings(result.unhandled);
  if (scenario.repro() != nullptr) return out;
  const bool decides = has_verdict && (is_staged(scenario) || !is_sampled(scenario));
  Reading reading;
  for (const FaultEffect& fault : written_faults(scenario, result)) {
    if (fault.why_idle.empty() || expects_idle_faults(scenario) ||
        (decides && fault.is_demanded && !fault.may_be_idle))
      continue;
    reading.problem(fault.place, fault.pointer,
                    "this " + fault.kind + " had no effect in this run: " + fault.why_idle);
  }
  for (const ScenarioGroup& group : scenario.groups) add_job_warnings(scenario, group, reading);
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
      reason = idle_reason(rule, id, scenario, result, true);
    } else if (names_a_call(rule) && !fault->call) {
      reason = "no target made the call of its \"crash_point\" in time";
    }
    if (!reason.empty()) out[i] = reason;
  }
  return out;
}

}  // namespace ordain
