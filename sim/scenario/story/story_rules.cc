// The second pass over "events" (story_reader.h): makes a fault rule for each entry and pattern.
#include <algorithm>

#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/faults/fault_parts.h"
#include "sim/scenario/request/tree_edits.h"
#include "sim/scenario/story/early_entries.h"
#include "sim/scenario/story/late_fault.h"
#include "sim/scenario/story/story_pattern_reader.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain {
namespace {

class StoryRuleReader {
 public:
  StoryRuleReader(const At& events, const StoryContext& context, StorySpec& story, Reading& reading)
      : events_(events), context_(context), story_(story), reading_(reading) {}

  void read_from(uint32_t first) {
    std::optional<uint32_t> last_entry, last_cause;  // of those without "when"
    for (uint32_t i = first; i < story_.entries.size(); ++i) {
      const At at = entry_at(events_, story_, i);
      if (!at.value.is(Value::Kind::object)) continue;
      StoryEntry& entry = story_.entries[i];
      warn_of_hidden_name(at);
      FaultRule rule = read_rule(at, i);
      rule.id = story_rule(i);
      rule.trigger.needs_arming = entry.follows && (i > 0 || story_.awaits_clients);
      if (story_.may_grow() && at.value.find("at") != nullptr) note_timed(at, rule);
      if (entry.kind == Kind::intervention) add_intervention(at, i);
      if (entry.has_pattern()) entry.window = window_of(i, rule.trigger);
      const bool reacts = rule.trigger.kind == TriggerKind::fact;
      if (!reacts) entry.repeats = std::max(rule.trigger.times, 1U);
      add(std::move(rule), reacts ? last_entry : std::nullopt);
      if (entry.has_pattern()) add_pattern(at, i, last_cause);
      if (reacts) continue;
      last_entry = i;
      if (entry.kind <= Kind::action) last_cause = i;
    }
  }

 private:
  using Kind = StoryEntry::Kind;
  using From = CountingWindow::From;

  void warn_of_hidden_name(const At& at) {
    const Value* name = at.value.find("name");
    if (name == nullptr) return;
    const Groups& nodes = reading_.nodes();
    if (!nodes.find(name->text) && nodes.find_kind(name->text).empty() &&
        !is_listed(name->text, roles_))
      return;
    reading_.warn({*name, &at, "/name"}, "as a server, this word still means the node or role",
                  "choose another name");
  }

  void note_sampled_roles(const At& never, const ServerRefs& pattern) {
    for (const ServerRef& ref : pattern.refs) {
      if (ref.entry || selection_of(ref.role.kind) != Selects::sample) continue;
      return reading_.mistake(
          never, to_json(ref.text) + R"( is one random choice here, so "never" allows the others)",
          R"(use a name, or a condition such as {"!=": "leader"})");
    }
  }

  FaultRule read_rule(const At& at, uint32_t index) {
    StoryEntry& entry = story_.entries[index];
    Value text = entry.kind == Kind::fault ? fault_of(at) : at.value;
    if (entry.kind == Kind::fault && text.find("required") != nullptr) {
      reading_.problem(at, "a fault has no expectation to require", "",
                       R"(move "required" to an entry with "expect" or "never")");
      text.erase("required");
    }
    if (Value* when = text.find("when")) {
      const size_t before = reading_.count();
      entry.when = read_late_pattern({*when, &at, "/when"}, index, read_story_trigger);
      *when = event_type_of(*when);
      if (reading_.count() > before) text.erase("when");
    }
    if (!has_trigger(text)) tree_edits::add(text, "at", Value::string("0s"), text.place);
    const At rule{text, at.parent, at.step};
    if (entry.kind != Kind::fault) return read_timing(rule, context_.faults, reading_);
    entry.fault = read_late<FaultRule>(
        rule, index, [&] { return read_late_fault(rule, context_.faults, reading_); });
    return *entry.fault.example;
  }

  template <class Part>
  LatePart<Part> read_late(const At& at, uint32_t index,
                           const std::function<Unbound<Part>()>& read) {
    return read_late_part(
        at, [&](const Value& word) { return find_ref(word, index); }, nodes_, reading_, read);
  }

  LatePart<StoryPattern> read_late_pattern(const At& at, uint32_t index,
                                           decltype(read_story_trigger) read) {
    return read_late<StoryPattern>(at, index, [&] {
      return [written = read(at, context_, reading_)](Binding& binding) {
        StoryPattern out = written;
        bind_servers(out, binding);
        return out;
      };
    });
  }

  // A role takes precedence over an entry of the same name.
  std::optional<ServerRef> find_ref(const Value& word, uint32_t before) const {
    ServerRef out{word.text};
    if (is_listed(word.text.substr(0, word.text.find(' ')), roles_)) {
      Reading trial;
      trial.set_nodes(reading_.nodes());
      Codec<Target>::read({word}, out.role, {}, trial);
      if (trial.clean() && !lacks_role(context_.faults, out.role.kind)) return out;
    }
    out.entry = entry_named(events_.value, before, word.text);
    return out.entry ? std::optional(out) : std::nullopt;
  }

  void add_intervention(const At& at, uint32_t index) {
    const std::string key = intervention_in(at.value);
    LatePart<Intervention>& out = story_.entries[index].intervention;
    if (key == "end") {
      const At name{*at.value.find(key), &at, "/end"};
      const uint32_t ended = entry_named(events_.value, index, name.value.text).value_or(index);
      const FaultRule* fault = story_.entries[ended].fault.example.get();
      if (fault == nullptr || !fault->action.lasts() ||
          fault->action.as<faults::Stall>() != nullptr) {
        reading_.problem(
            name, "expected the name of an earlier fault that lasts, got " + describe(name.value),
            R"(for example {"name": "lossy", "drop": {"to": "n1"}}, {"end": "lossy"})");
      } else if (fault->trigger.times != 1) {
        reading_.problem(name, "that fault recurs, so it has no single end", "",
                         R"(limit it with "times" and "for")");
      }
      out.example = std::make_shared<const Intervention>(
          Intervention{.kind = Intervention::Kind::end, .entry = ended});
    } else if (!context_.nodes.empty()) {
      const Value text = with_split_message_name(at.value);
      const At part{text, at.parent, at.step};
      out = read_late<Intervention>(
          part, index, [&] { return read_intervention(part, key, context_.nodes, reading_); });
    }
  }

  CountingWindow window_of(uint32_t index, const Trigger& trigger) const {
    const bool is_never = story_.entries[index].kind == Kind::never;
    if (is_never && trigger.after_high.ns > 0) return {From::begin, index};
    if (trigger.kind == TriggerKind::fact) return {From::trigger, index};
    if (!story_.entries[index].follows) return {.time = trigger.at};
    while (index-- > 0) {
      if (story_.entries[index].kind <= Kind::action) return {From::begin, index};
      if (story_.entries[index].kind == Kind::wait && is_never) return {From::end, index};
    }
    return {};
  }

  void note_timed(const At& at, FaultRule& rule) {
    const auto is_later = [](Time time, const StorySpec::Timed& one) { return time < one.at; };
    const auto place =
        std::upper_bound(story_.timed.begin(), story_.timed.end(), rule.trigger.at, is_later);
    for (auto later = story_.timed.end(); later != place;) {
      if (entry_of_rule(story_.rules[(--later)->rule].id) < story_.first_added.value_or(0))
        continue;
      reading_.problem(at, "these entries must be in the order of their times",
                       format_duration({later->at.ns}) + " or later");
      break;
    }
    rule.trigger.needs_arming = true;
    story_.timed.insert(place, {rule.trigger.at, static_cast<uint32_t>(story_.rules.size())});
  }

  void add(FaultRule rule, std::optional<uint32_t> armed_by) {
    if (armed_by) {
      rule.trigger.needs_arming = true;
      story_.entries[*armed_by].arms.push_back(rule.id);
    }
    story_.rules.push_back(std::move(rule));
  }

  void add_pattern(const At& at, uint32_t index, std::optional<uint32_t> cause) {
    StoryEntry& entry = story_.entries[index];
    const char* key = entry.kind == Kind::never ? "never" : "expect";
    const At pattern{*at.value.find(key), &at, pointer_step(key)};
    entry.pattern = read_late_pattern(pattern, index, read_story_expectation);
    if (entry.kind == Kind::never) note_sampled_roles(pattern, entry.pattern);
    const Value* since = at.value.find("since");
    if (since != nullptr) {
      cause = entry_named(events_.value, index, since->text);
      if (entry.has_state()) {
        reading_.problem({*since, &at, "/since"}, "a state is checked only from its own entry on",
                         "", R"(move the entry up, and add "wait": false)");
      } else if (!cause && since->text != "start") {
        reading_.expected({*since, &at, "/since"}, R"("start" or an earlier entry's "name")");
      }
    }
    if (since != nullptr || context_.faults.rules().has(quirk::patterns_count_from_cause))
      entry.window = {
          cause ? From::begin : From::time, cause.value_or(0), {}, since ? since->text : ""};
    if (entry.has_state() || !reading_.clean()) return;
    FaultRule rule;
    rule.id = pattern_rule(index);
    rule.trigger =
        read_pattern({event_type_of(pattern.value), &at, pattern.step}, context_.faults, reading_);
    add(std::move(rule), cause);
  }

  Value fault_of(const At& at) {
    Value out = at.value;
    for (const Key& key : at.value.keys) {
      const bool is_separate = is_listed(key.name, {"expect", "never", "wait"});
      if (is_separate || key.name == "id" || key.name == "share_of_runs") {
        reading_.problem(key.place, at.pointer(), "a story's fault has no key \"" + key.name + '"',
                         "",
                         is_separate ? "a fault ends at once; make this an entry of its own"
                                     : R"(move the fault to "faults")");
        out.erase(key.name);
      }
    }
    if (out.find("cut") != nullptr) cut_to_partition(at, out);
    return out;
  }

  void cut_to_partition(const At& at, Value& fault) {
    Value& link = *fault.find("cut");
    if (!is_link({link, &at, "/cut"}, reading_)) {
      link = Value::string("ring");  // any valid shape avoids further errors
    } else if (link.keys.empty()) {
      for (Value& end : link.items) end = Value::array({end});
      tree_edits::wrap(link, "groups");
    } else {
      tree_edits::wrap(link, "one_way");
    }
    tree_edits::rename_key(fault, {"cut"}, "partition");
  }

  const At& events_;
  const StoryContext& context_;
  StorySpec& story_;
  Reading& reading_;
  const std::vector<std::string> roles_ = target_words();
  const std::shared_ptr<const Groups> nodes_ = std::make_shared<Groups>(context_.scenario.nodes);
};

bool needs_built_nodes(const Value& entry) {
  return intervention_in(entry) != nullptr || entry.at_pointer("/expect/state") != nullptr ||
         entry.at_pointer("/never/state") != nullptr;
}

bool has_background_activity(const Scenario& scenario, const StorySpec& story) {
  return !scenario.faults.empty() || scenario.tree.find("swarm") != nullptr ||
         std::any_of(scenario.groups.begin(), scenario.groups.end(),
                     [](const ScenarioGroup& group) { return group.plan.operations > 0; }) ||
         std::any_of(story.rules.begin(), story.rules.end(),
                     [](const FaultRule& rule) { return rule.trigger.times == 0; });
}

}  // namespace

void read_last_rule(const At& events, const StoryContext& context, StorySpec& story,
                    Reading& reading) {
  StoryRuleReader(events, context, story, reading).read_from(story.entries.size() - 1);
}

void read_story_rules(const At& events, const FaultContext& context, const Registry& registry,
                      Scenario& scenario, Reading& reading) {
  ClusterPlan plan = scenario.groups.back().plan;
  if (!plan.story) read_story_entries({events}, plan, reading);
  StorySpec story = *plan.story;
  story.awaits_clients = scenario.nodes.is_cluster_file() && plan.story_clients > 0 &&
                         !story.entries.empty() && story.entries.front().follows;
  std::vector<NamedNode> nodes;
  if (reading.clean() &&
      std::any_of(events.value.items.begin(), events.value.items.end(), needs_built_nodes)) {
    nodes = named_nodes(scenario, registry);
  }
  StoryRuleReader(events, {context, scenario, registry, nodes}, story, reading).read_from(0);
  const bool has_only_faults =
      !story.is_playground &&
      std::all_of(story.entries.begin(), story.entries.end(),
                  [](const StoryEntry& entry) { return entry.kind == StoryEntry::Kind::fault; });
  story.is_exact = !has_only_faults && !context.rules().has(quirk::entries_act_in_part);
  if (reading.clean()) {
    const Protocol& protocol = *registry.find(scenario.groups.back().protocol);
    warn_of_early_entries(events, story, protocol, plan, reading);
  }
  story.warnings = reading.warnings();
  story.mistakes = reading.mistakes();
  story.has_disk_budget = scenario.tree.at_pointer("/disk/budget") != nullptr;
  if (!has_only_faults && scenario.tree.find("liveness") == nullptr) scenario.liveness.on = false;
  if (scenario.tree.find("duration") == nullptr) {
    const bool lasts = has_only_faults || has_background_activity(scenario, story);
    story.earliest_end = Time{lasts ? scenario.duration.ns : 0};
  }
  scenario.story = std::make_shared<const StorySpec>(std::move(story));
}

}  // namespace ordain
