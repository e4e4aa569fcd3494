#include "sim/scenario/story/story_reader.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/action_text.h"
#include "sim/scenario/faults/lie_reader.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/story/story_action.h"

namespace ordain {
namespace story_reader {
namespace {

using Kind = StoryEntry::Kind;

struct EntryKeys {
  Raw expect, never, wait, cut, restore, fire, node, key, cancel;
  std::string to, client, since, end;
  std::optional<Duration> timeout;
  bool required = false;
};

const std::vector<std::string>& fault_names() {
  static const std::vector<std::string> names = action_table().keys();
  return names;
}

// Returns `2 reports of "in doubt" from n1 with outcome abort` for a pattern of facts.
std::string condition_text(Value condition) {
  if (const Value* state = condition.find("state")) {
    const Value* node = condition.find("node");
    return "the state " + plain_json(*state) + (node != nullptr ? " on " + plain_json(*node) : "");
  }
  const Value* fact = condition.find("fact");
  if (fact == nullptr) return plain_json(condition);
  std::string out = "of \"" + replace_all(plain_json(*fact), "_", " ") + "\"";
  const Value* nth = condition.find("nth");
  out = count(nth == nullptr ? 1 : parse_u64(nth->text).value_or(1), "report") + " " + out;
  if (const Value* node = condition.find("node"))
    out += (node->items.size() > 1 ? " from any of " : " from ") + plain_json(*node);
  if (const Value* where = condition.find("where")) out += " with " + plain_json(*where);
  for (const char* key : {"fact", "nth", "node", "where"}) condition.erase(key);
  if (out.starts_with("1 ")) out[0] = 'a';
  return condition.keys.empty() ? out : out + ", " + plain_json(condition);
}

class EntryListReader {
 public:
  EntryListReader(const StorySource& source, const ClusterPlan& plan, NumberedKeys& numbered_keys,
                  StorySpec& story, Reading& reading)
      : source_(source),
        plan_(plan),
        numbered_keys_(numbered_keys),
        reading_(reading),
        story_(story) {
    if (source.protocol != nullptr) actions_ = actions_of(*source.protocol, plan);
    if (!story.first_added && source.clients != nullptr &&
        source.clients->find("operations") != nullptr) {
      background_ = plan.clients - plan.story_clients;
    }
  }

  // Reads the entries that the story lacks.
  void read() {
    const At& list = source_.events;
    if (!list.value.is(Value::Kind::array) || list.value.items.size() > kMaxFaults) {
      reading_.problem(list,
                       "expected a list of at most 10000 entries, got " + describe(list.value),
                       R"(for example [{"at": "1s", "crash": "n1"}, {"wait": "2s"}])");
      return;
    }
    for (size_t i = story_.entries.size(); i < list.value.items.size(); ++i)
      read_entry(entry_at(list, story_, i));
    if (has_cluster()) return;
    story_.first_client = plan_.servers + background_;
    story_.clients = count_clients();
  }

 private:
  // Returns whether it is already decided which nodes exist.
  bool has_cluster() const { return source_.playground != nullptr || story_.first_added; }

  void read_entry(const At& at) {
    StoryEntry& entry = story_.entries.emplace_back();
    const uint32_t line = at.value.place.line;
    entry.place = line > 0 ? "line " + std::to_string(line) : at.pointer();
    if (const Value* when = at.value.find("when"))
      entry.cause = "waiting for " + condition_text(*when);
    entry.is_added = story_.first_added.has_value();
    entry.follows = !has_trigger(at.value);
    if (const ActionSpec* action = action_in(at.value, actions_)) {
      return read_action(at, *action, entry);
    }
    if (const char* key = intervention_in(at.value)) {
      entry.kind = Kind::intervention;
      entry.text = intervention_text(at.value);
      if (key == std::string_view("fire")) return check_keys(at, {key, "node", "key"});
      return check_keys(at, {key});
    }
    for (size_t i = 0; i < at.value.keys.size(); ++i) {
      const std::string& key = at.value.keys[i].name;
      if (key != "cut" && !is_listed(key, fault_names())) continue;
      entry.text = key + " " + plain_json(at.value.items[i]);
      if (const Value* set = at.value.at_pointer("/lie/set")) add_words_of_lie(*set);
      return;
    }
    entry.kind = Kind::wait;
    if (!has_only_known_keys(at)) return;
    for (const auto& [key, kind] :
         {std::pair{"expect", Kind::expect}, std::pair{"never", Kind::never},
          std::pair{"wait", Kind::wait}}) {
      const Value* argument = at.value.find(key);
      if (argument == nullptr) continue;
      entry.kind = kind;
      entry.condition = condition_text(*argument);
      entry.text = key + (" " + entry.condition);
      if (kind == Kind::wait) {
        check_keys(at, {key});
        return read_length(at, key, entry);
      }
      const char* length = kind == Kind::never ? "for" : "timeout";
      check_keys(at, {key, length, "since", "wait", "required"});
      read_required(at, entry);
      read_length(at, length, entry);
      return read_blocks(at, entry);
    }
    reading_.problem(at, "this entry has no action", known_actions());
  }

  // A lie may invent a value. The name of a status must keep its meaning in "expect".
  void add_words_of_lie(const Value& set) {
    for (const std::string& word : value_words_in(set)) {
      const auto has_status = [&](const auto& action) { return is_listed(word, action->statuses); };
      if (!story_.words.find_value(word) &&
          std::none_of(actions_.begin(), actions_.end(), has_status))
        story_.words.values.push_back(word);
    }
  }

  void read_action(const At& at, const ActionSpec& action, StoryEntry& entry) {
    entry.kind = Kind::action;
    entry.length = action.timeout;
    std::vector<std::string> keys = names_of(action.options);
    keys.insert(keys.begin(), action.name);
    if (action.performer == Performer::client) keys.insert(keys.end(), {"to", "client"});
    if (!is_listed("required", keys)) {  // an action's own option takes precedence
      keys.emplace_back("required");
      read_required(at, entry);
    }
    keys.insert(keys.end(), {"expect", "timeout", "wait", "every", "from", "times"});
    check_keys(at, keys);
    check_workload(at, action);
    if (action.performer == Performer::subject && !source_.parties.empty()) {
      reading_.problem(at, action.name + " does not support replicated servers", "",
                       R"(use "nodes" instead of "groups")");
    }
    read_length(at, "timeout", entry);
    read_blocks(at, entry);
    if (const Value* client = at.value.find("client"))
      read_client({*client, &at, "/client"}, entry);
    read_story_action(source_, plan_, action, story_, numbered_keys_, reading_);
    if (!has_cluster()) return;
    entry.times_out =
        at.value.find("at") == nullptr || at.value.find("timeout") != nullptr || entry.is_check();
    if (!reading_.clean()) return;
    entry.is_added ? check_added(at, action, entry) : check_offered(at, action, entry);
  }

  // A further node would change the run from its start.
  void check_added(const At& at, const ActionSpec& action, const StoryEntry& entry) {
    const std::vector<ActionCall> built_for = story_calls(plan_);
    if (action.is_prepared || (action.performer == Performer::last_node &&
                               !is_listed(action.name, names_of(built_for)))) {
      return reading_.problem(at, "this cluster is not built for a further " + action.name, "",
                              R"(add the entry to "events", or use a playground)");
    }
    if (action.performer != Performer::client) return;
    const uint32_t first = action.interrupts ? 0 : plan_.clients - plan_.story_clients;
    const uint32_t client = entry.client.value_or(first);
    if (client >= first && client < plan_.clients) return;
    reading_.problem(at, "this run has no such client for " + action.name, "",
                     R"(add the entry to "events", or use a playground)");
  }

  void check_offered(const At& at, const ActionSpec& action, StoryEntry& entry) {
    if (action.performer == Performer::client && !action.is_prepared) {
      if (entry.client.value_or(0) < story_.clients) return;
      return reading_.problem(at, "the playground has no such client", "",
                              "set /clients/count, and offer a client's action");
    }
    const size_t earlier = action.is_prepared ? count_actions(story_.entries, action.name) - 1 : 0;
    size_t skipped = 0;
    for (size_t i = 0; i < story_.offered.size(); ++i) {
      if (story_.offered[i].call.name != action.name || skipped++ < earlier) continue;
      if (!action.is_prepared) return;
      entry.call = story_.offered[i].call;
      const Value& offered = source_.playground->find("actions")->items[i];
      for (const Key& key : at.value.keys) {
        if (key.name != action.name && !is_listed(key.name, names_of(action.options))) continue;
        const Value* wanted = offered.find(key.name);
        if (wanted != nullptr && write_value(*wanted) == write_value(*at.value.find(key.name)))
          continue;
        return reading_.problem(at, "the playground's next " + action.name + " is another one",
                                write_value_inline(offered), "or change /playground/actions");
      }
      return;
    }
    reading_.problem(
        at, "the playground offers no " + std::string(earlier > 0 ? "further " : "") + action.name,
        "", "add it to /playground/actions");
  }

  void check_workload(const At& at, const ActionSpec& action) {
    if (action_in(at.value, source_.protocol->actions) != nullptr) return;
    bool is_of_workload = false;  // and not of a driver
    std::vector<std::string> suitable;
    for (const WorkloadEntry& workload : source_.protocol->workloads) {
      if (action_in(at.value, workload.actions) != nullptr) suitable.push_back(workload.name);
      for (const auto& own : workload.actions) is_of_workload |= own.get() == &action;
    }
    if (!is_of_workload || is_listed(plan_.workload, suitable)) return;
    reading_.problem(at, "the workload " + plan_.workload + " has no action " + action.name, "",
                     "set /clients/workload to " + join(suitable, " or ") +
                         (story_.first_added ? ", which gives another run" : ""));
  }

  void read_client(const At& at, StoryEntry& entry) {
    const std::string& name = at.value.text;
    const uint64_t number = name.starts_with('c') ? parse_u64(name.substr(1)).value_or(0) : 0;
    if (number > background_ && number <= uint64_t{kMaxClients}) {
      entry.client = static_cast<uint32_t>(number) - background_ - 1;
      return;
    }
    reading_.problem(at, "expected a client of the story, got " + describe(at.value),
                     "c" + std::to_string(background_ + 1) + " to c" + std::to_string(kMaxClients) +
                         (background_ > 0 ? "; the others run /clients/operations" : ""));
  }

  void read_length(const At& at, const char* key, StoryEntry& entry) {
    const Value* length = at.value.find(key);
    if (length == nullptr) return;
    if (length->is(Value::Kind::object)) {
      return reading_.problem({*length, &at, pointer_step(key)},
                              "expected a duration, got an object", "",
                              R"({"expect": {"fact": NAME}} waits for a fact)");
    }
    codec::read_duration({*length, &at, pointer_step(key)}, {1, kMaxDuration.ns}, entry.length,
                         reading_);
  }

  void read_blocks(const At& at, StoryEntry& entry) {
    const Value* wait = at.value.find("wait");
    if (wait == nullptr) return;
    entry.blocks = wait->flag;
    if (wait->is(Value::Kind::boolean)) return;
    reading_.problem({*wait, &at, "/wait"}, "expected true or false, got " + describe(*wait), "",
                     R"(a pause is an entry of its own: {"wait": "1s"})");
  }

  void read_required(const At& at, StoryEntry& entry) {
    const Value* required = at.value.find("required");
    if (required == nullptr) return;
    const At key{*required, &at, "/required"};
    if (!required->is(Value::Kind::boolean)) {
      reading_.expected(key, "true or false");
      return;
    }
    entry.is_required = required->flag;
    if (!entry.is_required || entry.has_pattern() || at.value.find("expect") != nullptr) return;
    reading_.problem(key, "this action has no expectation to require", "",
                     R"(add its result as "expect")");
  }

  void check_keys(const At& at, std::vector<std::string> known) {
    known.insert(known.end(), {"at", "when", "after", "name"});
    for (const Key& key : at.value.keys) {
      if (is_listed(key.name, known)) continue;
      refuse_key(at, key, known, known.front() + " has no key " + describe(Value::string(key.name)),
                 "keys: " + join({known.begin() + 1, known.end()}, ", "), reading_);
    }
  }

  bool has_only_known_keys(const At& at) {
    for (const Key& key : at.value.keys) {
      if (fault_table()->find(key.name) != nullptr || story_table()->find(key.name) != nullptr) {
        continue;
      }
      std::vector<std::string> names = story_table()->keys();
      for (const Field& field : fault_table()->fields()) names.push_back(field.key);
      for (const auto& action : actions_) names.insert(names.begin(), action->name);
      refuse_key(at, key, names, "unknown action " + describe(Value::string(key.name)),
                 known_actions(), reading_);
      return false;
    }
    return true;
  }

  std::string known_actions() const {
    std::string out = source_.protocol != nullptr ? "an entry for " + source_.protocol->name
                                                  : "an entry for independent groups";
    out += " has one of: ";
    for (const auto& action : actions_) out += action->name + ", ";
    return out + "wait, expect, never, or a fault";
  }

  // An operation needs a further client if the one before it may still be in progress.
  uint32_t count_clients() const {
    constexpr uint32_t kMostUnnamed = 8, kInPlayground = 3;
    uint32_t concurrent = 0, named = 0;
    bool may_overlap = true;
    for (const StoryEntry& entry : story_.entries) {
      may_overlap = may_overlap || !entry.follows;
      if (entry.kind != Kind::action || entry.performer != Performer::client) continue;
      if (std::exchange(may_overlap, !entry.blocks)) ++concurrent;
      named = std::max(named, entry.client.value_or(0) + 1);
    }
    if (named == 0) return 0;
    if (story_.is_playground) concurrent = kInPlayground;
    const bool is_given =
        background_ == 0 && source_.clients != nullptr && source_.clients->find("count") != nullptr;
    return std::max(named, is_given ? plan_.clients : std::min(concurrent, kMostUnnamed));
  }

  const StorySource& source_;
  const ClusterPlan& plan_;
  NumberedKeys& numbered_keys_;
  Reading& reading_;
  ActionList actions_;
  uint32_t background_ = 0;  // clients
  StorySpec& story_;
};

// Returns a story without entries, whose clients and first words are those of the offered actions.
StorySpec read_offered(const StorySource& source, const ClusterPlan& plan, Reading& reading) {
  const PlaygroundText text =
      read_playground(*source.playground, *source.protocol, plan.servers, reading);
  StorySpec out;
  out.is_playground = true;
  for (const std::string& key : text.keys) out.words.keys.emplace(out.words.keys.size(), key);
  const At list{text.offered, nullptr, "/playground/actions"};
  NumberedKeys unused;
  EntryListReader({list, source.protocol, source.clients, source.parties}, plan, unused, out,
                  reading)
      .read();
  for (size_t i = 0; i < out.entries.size() && reading.clean(); ++i) {
    if (out.entries[i].kind != Kind::action)
      reading.expected(list.element(i), "an action of " + source.protocol->name);
  }
  out.offered = std::exchange(out.entries, {});
  std::erase_if(out.offered, [](const StoryEntry& entry) { return entry.kind != Kind::action; });
  out.offered_keys = out.words.keys.size();
  return out;
}

}  // namespace
}  // namespace story_reader

std::shared_ptr<const AnyTable> story_table() {
  using Keys = story_reader::EntryKeys;
  static const auto table =
      Table<Keys>("event")
          .field("expect", &Keys::expect,
                 "an action's result, \"no response\" or \"any response\"; alone, it waits for a "
                 "fact, message or state")
          .with_schema(Value::object(), "a result, or an object like `when` or with `state`")
          .field("never", &Keys::never,
                 "a fact, message or state that must not occur until `for` is over")
          .with_schema(Value::object(), "an object like `when` or with `state`")
          .field(
              "since", &Keys::since,
              "`expect` and `never` count from the entry of this name, or from `start`; default: "
              "their own trigger, or the nearest action or fault above")
          .field("required", &Keys::required,
                 "no fault excuses this expectation, so `fuzz` and `explore` try to break it")
          .field("wait", &Keys::wait, "lets time pass; `false` lets the next entry begin at once")
          .with_schema(Value::object(), "duration, or `false`")
          .field("timeout", &Keys::timeout, "how long an action or `expect` may take")
          .field("to", &Keys::to, "the server that gets the request: a node, role or entry's name")
          .field("client", &Keys::client, "the client that sends it; default: the first idle one")
          .field("cut", &Keys::cut, "cuts one link, in both directions or in one")
          .with_schema(Value::object(), "list of two nodes, or an object with `from` and `to`")
          .field("restore", &Keys::restore, "restores one link, or the speed of a slow node")
          .with_schema(Value::object(), "a link as in `cut`, or a node")
          .field("fire", &Keys::fire, "lets this timer of `node` expire now")
          .with_schema(Value::object(), "text")
          .field("node", &Keys::node, "the node whose timer fires")
          .with_schema(Value::object(), "a node")
          .field("key", &Keys::key, "the timer's key; default: that of the timer due first")
          .with_schema(Value::object(), "whole number")
          .field("cancel", &Keys::cancel, "ends this node's action with \"no response\"")
          .with_schema(Value::object(), "a node")
          .field("end", &Keys::end, "ends the fault of the entry with this name")
          .share();
  return table;
}

Value story_schema(const Protocol& protocol) {
  Value keys = Value::object();
  const auto add = [&](const std::string& key, const std::string& about) {
    keys.set(key, Value::object().with("description", Value::string(about)));
  };
  for (const auto& action : all_actions(protocol)) {
    add(action->name, action->about + ": " + action->example);
    for (const NamedEntry& option : action->options) add(option.name, option.about);
  }
  std::vector<std::string> common = fault_table()->keys();
  for (const std::string& key : story_table()->keys()) common.push_back(key);
  Value names = Value::array({codec::choice_schema(common)});
  if (!keys.keys.empty()) names.items.push_back(codec::choice_schema(names_of(keys.keys)));
  return Value::object().with(
      "items", Value::object()
                   .with("properties", std::move(keys))
                   .with("propertyNames", Value::object().with("anyOf", std::move(names))));
}

const ActionSpec* action_in(const Value& entry, const ActionList& actions) {
  for (const Key& key : entry.keys) {
    for (const auto& action : actions) {
      if (action->name == key.name) return action.get();
    }
  }
  return nullptr;
}

At entry_at(const At& events, const StorySpec& story, size_t index) {
  if (!story.first_added) return events.element(index);
  return {events.value.items[index], nullptr, story.pointer(index)};
}

bool has_trigger(const Value& entry) {
  return std::any_of(entry.keys.begin(), entry.keys.end(), [](const Key& key) {
    return is_listed(key.name, {"at", "every", "when"});
  });
}

bool has_fault(const Value& entry) {
  return std::any_of(entry.keys.begin(), entry.keys.end(), [](const Key& key) {
    return is_listed(key.name, story_reader::fault_names());
  });
}

std::optional<uint32_t> entry_named(const Value& events, size_t before, const std::string& name) {
  while (!name.empty() && before-- > 0) {
    const Value* given = events.items[before].find("name");
    if (given != nullptr && given->text == name) return static_cast<uint32_t>(before);
  }
  return std::nullopt;
}

void read_last_entry(const StorySource& source, const ClusterPlan& plan, StorySpec& story,
                     Reading& reading) {
  NumberedKeys unused;
  story_reader::EntryListReader(source, plan, unused, story, reading).read();
}

void read_story_entries(const StorySource& source, ClusterPlan& plan, Reading& reading) {
  NumberedKeys numbered_keys;
  StorySpec story;
  if (source.playground != nullptr) story = story_reader::read_offered(source, plan, reading);
  story_reader::EntryListReader(source, plan, numbered_keys, story, reading).read();
  // A word may have taken a later key's number, and an expected status may be a later value.
  const bool has_words = !numbered_keys.empty() || !story.words.values.empty();
  if (has_words && source.playground == nullptr && reading.clean()) {
    std::vector<std::string> values = std::exchange(story, {}).words.values;
    if (!source.rules.has(quirk::status_hides_later_value)) story.words.values = std::move(values);
    story_reader::EntryListReader(source, plan, numbered_keys, story, reading).read();
  }
  if (story.clients > 0) {
    if (story.first_client == plan.servers) plan.operations = 0;
    plan.clients = story.first_client - plan.servers + story.clients;
    plan.story_clients = story.clients;
  }
  plan.story = std::make_shared<const StorySpec>(std::move(story));
}

}  // namespace ordain
