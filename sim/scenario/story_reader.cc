#include "sim/scenario/story_reader.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/action_text.h"
#include "sim/scenario/story_action.h"

namespace ordain {
namespace story_reader {
namespace {

using Kind = StoryEntry::Kind;

struct EntryKeys {
  Raw expect, never, wait;
  std::string to, client, since;
  std::optional<Duration> timeout;
};

const std::vector<std::string>& fault_names() {
  static const std::vector<std::string> names = action_table().keys();
  return names;
}

class EntryListReader {
 public:
  EntryListReader(const StorySource& source, const ClusterPlan& plan,
                  std::set<uint64_t>& numbered_keys, Reading& reading)
      : source_(source), plan_(plan), numbered_keys_(numbered_keys), reading_(reading) {
    if (source.protocol != nullptr) actions_ = all_actions(*source.protocol);
    if (source.clients != nullptr && source.clients->find("operations") != nullptr) {
      background_ = plan.clients;
    }
  }

  StorySpec read() {
    const At& list = source_.events;
    if (!list.value.is(Value::Kind::array) || list.value.items.size() > kMaxFaults) {
      reading_.problem(list,
                       "expected a list of at most 10000 entries, got " + describe(list.value),
                       R"(for example [{"at": "1s", "crash": "n1"}, {"wait": "2s"}])");
      return {};
    }
    for (size_t i = 0; i < list.value.items.size(); ++i) read_entry(list.element(i));
    story_.first_client = plan_.servers + background_;
    story_.clients = count_clients();
    return std::move(story_);
  }

 private:
  void read_entry(const At& at) {
    StoryEntry& entry = story_.entries.emplace_back();
    const uint32_t line = at.value.place.line;
    entry.place = line > 0 ? "line " + std::to_string(line) : at.pointer();
    if (const Value* when = at.value.find("when")) entry.cause = "when " + plain_json(*when);
    entry.follows = !has_trigger(at.value);
    if (const ActionSpec* action = action_in(at.value, actions_)) {
      return read_action(at, *action, entry);
    }
    for (size_t i = 0; i < at.value.keys.size(); ++i) {
      const std::string& key = at.value.keys[i].name;
      if (!is_listed(key, fault_names())) continue;
      entry.text = key + " " + plain_json(at.value.items[i]);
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
      entry.text = key + (" " + plain_json(*argument));
      if (kind == Kind::wait) {
        check_keys(at, {key});
        return read_length(at, key, entry);
      }
      const char* length = kind == Kind::never ? "for" : "timeout";
      check_keys(at, {key, length, "since", "wait"});
      read_length(at, length, entry);
      return read_blocks(at, entry);
    }
    reading_.problem(at, "this entry has no action", known_actions());
  }

  void read_action(const At& at, const ActionSpec& action, StoryEntry& entry) {
    entry.kind = Kind::action;
    entry.length = action.timeout;
    std::vector<std::string> keys = names_of(action.options);
    keys.insert(keys.begin(), action.name);
    if (action.performer == Performer::client) keys.insert(keys.end(), {"to", "client"});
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
  }

  void check_workload(const At& at, const ActionSpec& action) {
    if (action_in(at.value, source_.protocol->actions) != nullptr) return;
    std::vector<std::string> suitable;
    for (const WorkloadEntry& workload : source_.protocol->workloads) {
      if (action_in(at.value, workload.actions) != nullptr) suitable.push_back(workload.name);
    }
    if (is_listed(plan_.workload, suitable)) return;
    reading_.problem(at, "the workload " + plan_.workload + " has no action " + action.name, "",
                     "set /clients/workload to " + join(suitable, " or "));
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

  void check_keys(const At& at, std::vector<std::string> known) {
    known.insert(known.end(), {"at", "when", "after", "name"});
    for (const Key& key : at.value.keys) {
      if (is_listed(key.name, known)) continue;
      reading_.problem(
          key.place, at.pointer(),
          known.front() + " has no key " + describe(Value::string(key.name)),
          "keys: " + join({known.begin() + 1, known.end()}, ", ") + "; " + known_actions(),
          reading_.suggest(key.name, known));
    }
  }

  bool has_only_known_keys(const At& at) {
    for (const Key& key : at.value.keys) {
      if (fault_table()->find(key.name) != nullptr || story_table()->find(key.name) != nullptr) {
        continue;
      }
      std::vector<std::string> names = story_table()->keys();
      names.insert(names.end(), fault_names().begin(), fault_names().end());
      for (const auto& action : actions_) names.insert(names.begin(), action->name);
      reading_.problem(key.place, at.pointer(),
                       "unknown action " + describe(Value::string(key.name)), known_actions(),
                       reading_.suggest(key.name, names));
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
    constexpr uint32_t kMostUnnamed = 8;
    uint32_t concurrent = 0, named = 0;
    bool may_overlap = true;
    for (const StoryEntry& entry : story_.entries) {
      may_overlap = may_overlap || !entry.follows;
      if (entry.kind != Kind::action || entry.performer != Performer::client) continue;
      if (std::exchange(may_overlap, !entry.blocks)) ++concurrent;
      named = std::max(named, entry.client.value_or(0) + 1);
    }
    if (named == 0) return 0;
    const bool is_given =
        background_ == 0 && source_.clients != nullptr && source_.clients->find("count") != nullptr;
    return std::max(named, is_given ? plan_.clients : std::min(concurrent, kMostUnnamed));
  }

  const StorySource& source_;
  const ClusterPlan& plan_;
  std::set<uint64_t>& numbered_keys_;
  Reading& reading_;
  ActionList actions_;
  uint32_t background_ = 0;  // clients
  StorySpec story_;
};

}  // namespace
}  // namespace story_reader

std::shared_ptr<const AnyTable> story_table() {
  using Keys = story_reader::EntryKeys;
  static const auto table =
      Table<Keys>("event")
          .field("expect", &Keys::expect,
                 "an action's result, or \"no response\"; alone, it waits for a fact or message")
          .with_schema(Value::object(), "a result, or an object like `when`")
          .field("never", &Keys::never, "a fact or message that must not occur until `for` is over")
          .with_schema(Value::object(), "an object like `when`")
          .field(
              "since", &Keys::since,
              "`expect` and `never` count from the entry of this name, or from `start`; default: "
              "the latest action or fault without `when`")
          .field("wait", &Keys::wait, "lets time pass; `false` lets the next entry begin at once")
          .with_schema(Value::object(), "duration, or `false`")
          .field("timeout", &Keys::timeout, "how long an action or `expect` may take")
          .field("to", &Keys::to, "the server that gets the request: a node, role or entry's name")
          .field("client", &Keys::client, "the client that sends it; default: the first idle one")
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

void read_story_entries(const StorySource& source, ClusterPlan& plan, Reading& reading) {
  std::set<uint64_t> numbered_keys;
  StorySpec story = story_reader::EntryListReader(source, plan, numbered_keys, reading).read();
  if (!numbered_keys.empty() && reading.clean()) {  // a word may have taken a later entry's number
    story = story_reader::EntryListReader(source, plan, numbered_keys, reading).read();
  }
  if (story.clients > 0) {
    if (story.first_client == plan.servers) plan.operations = 0;
    plan.clients = story.first_client - plan.servers + story.clients;
    plan.story_clients = story.clients;
  }
  plan.story = std::make_shared<const StorySpec>(std::move(story));
}

}  // namespace ordain
