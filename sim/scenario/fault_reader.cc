#include "sim/scenario/fault_reader.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/quirks/program_host.h"
#include "sim/base/strings.h"
#include "sim/disk/file_pattern.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/fact_pattern.h"
#include "sim/scenario/fault_text.h"
#include "sim/scenario/faults/fault_key.h"
#include "sim/scenario/faults/fault_parts.h"
#include "sim/scenario/faults/maintenance_check.h"
#include "sim/scenario/migration.h"
#include "sim/scenario/regions.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {
namespace {

using fault_text::Rule;

// The keys of the object that are among `names`.
std::vector<std::string> given(const At& at, const std::vector<std::string>& names) {
  std::vector<std::string> out;
  for (const std::string& name : names) {
    if (at.value.find(name) != nullptr) out.push_back(name);
  }
  return out;
}

// The one key among `names` that the object has, else a problem. That there is none is not told
// where something else is wrong already: most likely the key is there, but mistyped.
std::optional<std::string> exactly_one(const At& at, const std::vector<std::string>& names,
                                       const std::string& what, bool sound, Reading& reading) {
  const std::vector<std::string> found = given(at, names);
  if (found.size() == 1) return found.front();
  if (found.empty() && !sound) return std::nullopt;
  const std::string have = found.empty() ? "none" : "\"" + join(found, "\" and \"") + "\"";
  reading.problem(at, "a fault must have exactly one " + what + ", but this one has " + have,
                  with_example("fault", at.value, "one of: " + join(names, ", ")));
  return std::nullopt;
}

void check_step(const At& when, const FaultContext& context, Reading& reading) {
  const At at{*when.value.find("step"), &when, "/step"};
  if (!at.value.is(Value::Kind::string)) return;
  if (context.runs_programs) {
    return reading.problem(at, R"("step" applies only to C++ protocols)", "",
                           R"(use "crash_point")");
  }
  if (when.value.find("where") != nullptr) {
    reading.problem(when, R"(a "step" has no "where")", "", R"(use "received", "node" or "nth")");
  }
  const auto names =
      context.messages != nullptr ? context.messages->steps() : std::vector<std::string>{};
  const std::string& name = at.value.text;
  if (names.empty() ? !name.empty() : std::count(names.begin(), names.end(), name) > 0) return;
  reading.problem(at, "unknown step " + describe(at.value),
                  names.empty() ? "" : "steps: " + join(names, ", "), reading.suggest(name, names));
}

void check_after_writes(const At& at, const Trigger& trigger, bool cuts_power, Reading& reading) {
  if (!trigger.after_writes || (cuts_power && trigger.after_high.ns == 0)) return;
  reading.problem(at, R"("after_writes" requires a "crash" without "after")", "",
                  R"(use "crash": "reporter")");
}

void read_when(const At& at, const fault_text::When& text, const FaultContext& context,
               Trigger& trigger, Reading& reading) {
  if (!at.value.is(Value::Kind::object)) return;
  const std::vector<std::string> events = given(at, {"fact", "sent", "received", "step"});
  if (events.size() != 1) {
    return reading.problem(
        at,
        '"' + at.step.substr(1) + R"(" needs exactly one of "fact", "sent", "received" and "step")",
        with_example("when", at.value));
  }
  trigger.step = text.step;
  trigger.after_writes = text.after_writes;
  if (events.front() == "step") {
    check_step(at, context, reading);
  } else if (text.after_writes) {
    reading.problem(at, R"("after_writes" requires "step")", "",
                    R"(name the message type or timer in "step")");
  }
  if (events.front() == "fact" || events.front() == "step") {
    for (const std::string& key : given(at, {"from", "to", "sampled"})) {
      reading.problem(at, "\"" + key + R"(" requires "sent" or "received")", "",
                      R"("node" names the reporter of a fact)");
    }
  } else {
    trigger.message = std::make_shared<const MessageTrigger>(
        MessageTrigger{events.front() == "received",
                       read_message_pattern(at, events.front(), context.messages, reading),
                       text.from, text.to, text.sampled});
  }
  trigger.fact = read_fact_pattern(at, text, context.facts, context.messages, reading);
}

void read_unsent(const At& at, const Target& missed, Action& action, Reading& reading) {
  auto* stop = action.as<faults::Crash>();
  const At receivers{*at.value.find("unsent_to"), &at, "/unsent_to"};
  const bool is_word = (missed.kind == TargetKind::all || missed.kind == TargetKind::any) &&
                       missed.group == kAnyGroup && missed.region.empty();
  if (stop == nullptr) {
    reading.problem(at, R"("unsent_to" requires "kill" or "crash")");
  } else if (missed.kind == TargetKind::nodes || is_word) {
    stop->unsent_to = missed;
  } else if (const std::optional<NodeId> role = read_server_ref(receivers, reading, /*rank=*/1)) {
    stop->unsent_to = Target{TargetKind::nodes, {*role}};
  } else {
    reading.expected(receivers, R"(nodes, "all" or "any")");
  }
}

void read_trigger(const At& at, const std::string& chosen, const Rule& text,
                  const FaultContext& context, FaultRule& rule, Reading& reading) {
  Trigger& trigger = rule.trigger;
  trigger.after_low = text.after.low;
  trigger.after_high = text.after.high;
  const auto only_with_every = [&](const char* key) {
    if (chosen != "every" && at.value.find(key) != nullptr) {
      reading.problem(at, std::string("\"") + key + "\" requires \"every\"");
    }
  };
  only_with_every("times");
  only_with_every("from");
  if (chosen == "at") {
    trigger.at = text.at.value_or(Time{});
  } else if (chosen == "every") {
    trigger.kind = TriggerKind::every;
    trigger.at = text.from.value_or(Time{});
    trigger.every_low = text.every->low;
    trigger.every_high = text.every->high;
    trigger.times = text.times.value_or(0);
  } else {
    trigger.kind = TriggerKind::fact;
    trigger.nth = text.when->nth;
    trigger.times = text.when->times;
    const At when{*at.value.find("when"), &at, "/when"};
    read_when(when, *text.when, context, trigger, reading);
  }
}

// Only what has an end can be undone by itself.
void check_duration(const At& at, const FaultRule& rule, Reading& reading) {
  if (rule.for_high.ns <= 0 || rule.action.lasts()) return;
  if (const FaultRow& row = row_of(rule.action); row.is_permanent) {
    reading.problem(at, "a \"" + std::string(row.text.name) + "\" fault never ends", "",
                    R"(remove "for")");
  } else {
    reading.problem(at, "\"for\" needs a lasting fault, but \"" +
                            std::string(rule.action.text().name) + "\" is instantaneous here");
  }
}

bool has_fact_named(const FaultContext& context, std::string_view name) {
  return std::any_of(context.facts.begin(), context.facts.end(),
                     [&](const FactType* fact) { return fact->name == name; });
}

void check_leader(const At& at, const FaultRule& rule, const FaultContext& context,
                  Reading& reading) {
  const auto needs = [&](const Target* target) {
    return target != nullptr && lacks_role(context, target->kind);
  };
  const MessageTrigger* message = rule.trigger.message.get();
  const bool awaits = message != nullptr && ((message->from && needs(&*message->from)) ||
                                             (message->to && needs(&*message->to)));
  if (awaits || needs(rule.action.target()) || needs(rule.action.other())) {
    reading.problem(at, "this protocol elects no leader, or does not declare its leader fact",
                    R"(name a server, as in a story's {"crash": "n1"}, {"restart": "n1"}; )"
                    "other targets: any, majority, minority, crashed, paused, all, reporter",
                    context.runs_programs
                        ? R"(add a pattern for "elected" to the cluster file's "facts")"
                        : "a custom protocol calls declare_leader() in its registration");
  }
}

void check_program_keys(const At& at, const FaultRule& rule, const FaultContext& context,
                        Reading& reading) {
  const FaultRow& row = row_of(rule.action);
  if ((rule.crash_point || rule.loss_seed != 0) && !context.runs_programs) {
    reading.problem(at, "\"crash_point\" and \"loss_seed\" apply only to programs", "",
                    "use \"when\" to aim a fault at a fact");
  } else if (awaits_single_message(rule.action) && !context.runs_programs) {
    reading.problem(at, R"("single" applies only to programs)", "",
                    R"(use "drop" or "delay" with "first": 1)");
  } else if (rule.crash_point && !row.crashes_node()) {
    reading.problem(at, "\"crash_point\" requires \"kill\" or \"crash\"");
  } else if (rule.loss_seed != 0 && !row.cuts_power()) {
    reading.problem(at, "\"loss_seed\" requires \"crash\"");
  } else if (rule.crash_point && rule.crash_point->kept_pages &&
             (!rule.crash_point->tearable || row.cuts_power())) {
    reading.problem(at, R"("kept_pages" requires "kill" and "tearable": true)", "",
                    R"("loss_seed" decides what a "crash" keeps)");
  } else if (rule.await_error_until && (!context.runs_programs || rule.for_low.ns <= 0 ||
                                        rule.action.as<faults::Disk>() == nullptr)) {
    reading.problem(at, R"("await_error_until" requires a program's "disk" fault with "for")", "",
                    R"(remove it, or add "for": "1s" to such a fault)");
  }
}

// Returns whether this scenario can have the fault's kind, on the nodes that it names.
bool check_support(const At& at, const Action& action, const FaultContext& context,
                   Reading& reading) {
  const FaultRow& row = row_of(action);
  const FaultSupport& support = row.support;
  const std::string only = '"' + std::string(row.text.name) + "\" applies only to ";
  const bool is_supported = context.maintenance != nullptr ? support.clusters
                            : context.runs_programs        ? support.programs
                                                           : support.protocols;
  if (!is_supported) {
    const char* subjects = support.protocols  ? "C++ protocols"
                           : support.programs ? "programs"
                                              : "the servers of a cluster file (--cluster)";
    reading.problem(at, only + subjects, "", std::string(support.instead));
    return false;
  }
  if (!row.servers_only) return true;
  const size_t before = reading.count();
  const bool is_client = action.target()->kind == TargetKind::any_client;
  const auto check = [only, is_client](const std::vector<NodeId>& nodes, Binding& binding) {
    const auto is_server = [&](NodeId node) { return binding.nodes().is_server(node); };
    if (!is_client && std::all_of(nodes.begin(), nodes.end(), is_server)) return;
    binding.refuse(
        {"", only + "servers that faults may hit", "", R"(name such a server, or use "any")"});
  };
  check_servers(at, action.target()->nodes, reading, check);
  return reading.count() == before;
}

void complete_stall(const At& at, FaultRule& rule, Reading& reading) {
  if (at.value.find("for") == nullptr) {
    rule.for_low = milliseconds(1);
    rule.for_high = seconds(1);
  } else if (rule.for_low.ns <= 0) {
    reading.problem(at, "a stall must last longer than 0s", "", R"(use "for": ["1ms", "1s"])");
  }
}

void read_damage(const At& rule, const FileDamage& damage, const FaultContext& context,
                 Action& action, Reading& reading) {
  const At at{*rule.value.find("damage"), &rule, "/damage"};
  auto* stop = action.as<faults::Crash>();
  if (!context.runs_programs || context.rules().has(quirk::no_program_machine)) {
    reading.problem(at, "\"damage\" applies only to programs, with fault_semantics 0.8", "",
                    "use the disk's \"bit_rot\"");
  } else if (stop == nullptr) {
    reading.problem(at, "\"damage\" requires \"kill\" or \"crash\"");
  } else if (const char* problem = file_pattern_problem(damage.file)) {
    reading.problem(at, problem);
  } else {
    stop->damage = damage;
  }
}

// Returns why no call can have the pattern's file, or null.
const char* file_problem(const CrashPointPattern& pattern) {
  if (pattern.file.empty()) return nullptr;
  if (pattern.call && CrashPoint{*pattern.call}.is_send()) return "a send has no file";
  const bool is_plain = pattern.file == "." || is_plain_path(pattern.file);
  return is_plain ? nullptr
                  : "the file must be a plain path in the node's folder, such as wal/0.log";
}

// A link or disk fault changes the settings whose keys it has.
template <class Kind>
void note_named_settings(const Value& text, Action& action) {
  Kind* kind = action.as<Kind>();
  if (kind == nullptr) return;
  kind->settings = 0;
  for (const Key& key : text.keys) kind->settings |= setting_bit<decltype(kind->config)>(key.name);
}

FaultRule read_rule(const At& at, const FaultContext& context, Reading& reading) {
  Rule text;
  text.what = {context.network.all, context.disk, {}, context.messages};
  FaultRule rule;
  const size_t before = reading.count();
  fault_text::rule_table()->read(at, &text, reading);
  if (!at.value.is(Value::Kind::object)) return rule;
  rule.id = text.id.value_or(kByPlace);
  rule.name = text.name;
  rule.share_of_runs = text.share_of_runs;
  rule.for_low = text.lasts.low;
  rule.for_high = text.lasts.high;
  rule.await_error_until = text.await_error_until;
  rule.crash_point = text.crash_point;
  if (rule.crash_point && rule.crash_point->file.starts_with("./") &&
      rule.crash_point->file != "./") {
    rule.crash_point->file.erase(0, 2);
  }
  rule.loss_seed = text.loss_seed.value_or(0);
  static const std::vector<std::string> actions = action_table().keys();
  const bool sound = reading.count() == before;
  const std::vector<std::string> triggers{"at", "every", "when"};
  const FaultRow* row = fault_row_in(at.value);
  const bool from_start =
      (message_fault(text.what.action) != nullptr || (row != nullptr && row->is_permanent)) &&
      given(at, triggers).empty();
  const auto trigger = from_start ? "at" : exactly_one(at, triggers, "trigger", sound, reading);
  const auto chosen = exactly_one(at, actions, "action", sound, reading);
  if (trigger) read_trigger(at, *trigger, text, context, rule, reading);
  if (!chosen || reading.count() > before) return rule;
  rule.action = text.what.action;
  const Value& action = *at.value.find(*chosen);
  note_named_settings<faults::Link>(action, rule.action);
  note_named_settings<faults::Disk>(action, rule.action);
  migrate_fault(rule.action, context.rules());
  apply_regions(action, reading.nodes(), rule.action);
  const Target* target = rule.action.target();
  if (target != nullptr && target->kind == TargetKind::nodes && target->nodes.empty()) {
    reading.problem(at, "this fault's target has no server", "a region with servers, or nodes");
  }
  if (!check_support(at, rule.action, context, reading)) return rule;
  check_duration(at, rule, reading);
  check_after_writes(at, rule.trigger, row_of(rule.action).cuts_power(), reading);
  if (rule.action.as<faults::Stall>() != nullptr) complete_stall(at, rule, reading);
  check_program_keys(at, rule, context, reading);
  if (*chosen == "disk") check_disk_keys({action, &at, "/disk"}, context, reading);
  if (text.unsent_to) read_unsent(at, *text.unsent_to, rule.action, reading);
  if (text.damage) read_damage(at, *text.damage, context, rule.action, reading);
  if (const char* problem = rule.crash_point ? file_problem(*rule.crash_point) : nullptr) {
    reading.problem({*at.value.find("crash_point"), &at, "/crash_point"}, problem);
  }
  check_maintenance(at, context.maintenance, rule.action, reading);
  check_leader(at, rule, context, reading);
  return rule;
}

// A fault's choices are named by its id, or by its place: no other may have the same.
void check_ids(const At& at, const std::vector<FaultRule>& rules, Reading& reading) {
  std::map<uint32_t, size_t> taken;
  for (size_t i = 0; i < rules.size(); ++i) {
    const uint32_t id = rules[i].id == kByPlace ? static_cast<uint32_t>(i) : rules[i].id;
    const auto [other, fresh] = taken.emplace(id, i);
    if (fresh) continue;
    reading.problem(at.element(i),
                    "the id " + std::to_string(id) + " is already used by fault " +
                        std::to_string(other->second),
                    "a unique id for each fault; the default is its position in the list");
  }
}

}  // namespace

std::shared_ptr<const AnyTable> fault_table() { return fault_text::rule_table(); }

void check_disk_keys(const At& at, const FaultContext& context, Reading& reading) {
  if (context.runs_programs && !context.rules().has(quirk::no_program_machine)) return;
  for (const std::string& key : given(at, {"sync_error", "free_bytes", "stuck", "evicts"})) {
    reading.problem(at, "\"" + key + "\" applies only to programs, with fault_semantics 0.8", "",
                    "use \"write_error\", \"capacity\" or \"stall\"");
  }
}

Trigger read_pattern(const At& at, const FaultContext& context, Reading& reading) {
  fault_text::When text;
  fault_table()->find("when")->nested->read(at, &text, reading);
  Trigger out;
  out.kind = TriggerKind::fact;
  out.nth = text.nth;
  read_when(at, text, context, out, reading);
  return out;
}

bool lacks_role(const FaultContext& context, TargetKind role) {
  const bool needs_leader =
      role == TargetKind::leader || role == TargetKind::follower || role == TargetKind::followers;
  return needs_leader && !context.has_leader && !has_fact_named(context, "elected");
}

FaultRule read_timing(const At& at, const FaultContext& context, Reading& reading) {
  Value keys = at.value;
  for (const Key& key : at.value.keys) {
    if (!is_listed(key.name, {"at", "every", "from", "times", "when", "after", "name"}))
      keys.erase(key.name);
  }
  const At timing{keys, at.parent, at.step};
  const size_t before = reading.count();
  Rule text;
  fault_text::rule_table()->read(timing, &text, reading);
  FaultRule rule;
  rule.name = text.name;
  const bool sound = reading.count() == before;
  if (const auto trigger = exactly_one(timing, {"at", "every", "when"}, "trigger", sound, reading))
    read_trigger(timing, *trigger, text, context, rule, reading);
  if (reading.count() == before) check_after_writes(timing, rule.trigger, false, reading);
  return rule;
}

FaultRule read_fault(const At& at, const FaultContext& context, Reading& reading) {
  return read_rule(at, context, reading);
}

std::vector<FaultRule> read_faults(const At& at, const FaultContext& context, Reading& reading) {
  std::vector<FaultRule> out;
  if (!at.value.is(Value::Kind::array)) {
    reading.problem(at, "expected a list, got " + describe(at.value),
                    with_example("faults", at.value));
    return out;
  }
  if (at.value.items.size() > kMaxFaults) {
    reading.problem(at, "too many faults", "at most " + std::to_string(kMaxFaults));
    return out;
  }
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    out.push_back(read_rule(at.element(i), context, reading));
  }
  check_ids(at, out, reading);
  return out;
}

void check_kept_faults(const At& at, const std::vector<FaultRule>& rules, Reading& reading) {
  const size_t before = reading.count();
  std::vector<uint32_t> kept;
  Codec<std::vector<uint32_t>>::read(at, kept, {}, reading);
  if (reading.count() > before) return;
  std::set<uint32_t> ids;
  for (uint32_t i = 0; i < rules.size(); ++i) ids.insert(rules[i].id == kByPlace ? i : rules[i].id);
  for (size_t i = 0; i < kept.size(); ++i) {
    if (ids.contains(kept[i])) continue;
    reading.problem(at.element(i), "no fault has the id " + std::to_string(kept[i]), "",
                    R"(use a fault's "id", or else its position in "faults", from 0)");
  }
}

}  // namespace ordain
