#include "sim/scenario/swarm/drawn_story.h"

#include <algorithm>
#include <map>

#include "sim/base/quirks/stories.h"
#include "sim/base/rng.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/scenario/swarm/served_keys.h"
#include "sim/story/story.h"

namespace ordain {
namespace drawn_story {
namespace {

constexpr const char* kExamples = "/swarm/actions";
// Enough to change something, change it back, and use it.
constexpr uint64_t kFewestEntries = 4, kMostEntries = 10;

// Reads the examples as one story, which tells the type of each argument.
std::shared_ptr<const StorySpec> read_examples(const Scenario& scenario, const Protocol& protocol,
                                               Reading& reading) {
  const At examples{*scenario.tree.at_pointer(kExamples), nullptr, kExamples};
  ClusterPlan plan = scenario.group().plan;
  read_story_entries({examples, &protocol, scenario.tree.find("clients"), {}, {}, scenario.rules()},
                     plan, reading);
  return plan.story;
}

using Words = std::map<std::string, Value>;

// The copy has no places, because its entries are on no line of a file.
Value with_words(const Value& example, const Words& words) {
  if (const auto found = words.find(example.text); found != words.end()) return found->second;
  Value out = example;
  out.place = {};
  for (Key& key : out.keys) {
    const auto found = words.find(key.name);
    key = {found != words.end() ? found->second.text : key.name, {}};
  }
  for (Value& item : out.items) item = with_words(item, words);
  return out;
}

// Draws entries in which different words of the example stay different.
class EntryDrawer {
 public:
  EntryDrawer(const Scenario& scenario, uint64_t seed)
      : scenario_(scenario), key_(derive_key(seed, kFirstStoryRule)) {}

  uint64_t pick(uint64_t bound) { return below(draw(key_, draws_++), bound); }

  Value entry(const Value& example, const StoryEntry& read, const ActionSpec& action) {
    const Words words = words_for(read, action);
    Value out = Value::object();
    for (size_t i = 0; i < example.keys.size(); ++i) {
      const std::string& key = example.keys[i].name;
      const bool is_argument = key == action.name || is_listed(key, names_of(action.options));
      if (key == "expect" || key == "required") continue;
      out.set(key, with_words(example.items[i], is_argument ? words : Words{}));
    }
    return std::move(out).with("expect", Value::string(kAnyResponse));
  }

 private:
  // Returns the kind of "n2", "shard" or "any of shard", or "". Another kind may lack the action.
  std::string kind_in(const std::string& text) const {
    const Groups& nodes = scenario_.nodes;
    if (const std::optional<NodeId> node = nodes.find(text))
      return std::string(nodes.kind_of(*node));
    const std::string last = text.substr(text.rfind(' ') + 1);
    return nodes.find_kind(last).empty() ? "" : last;
  }

  Words words_for(const StoryEntry& read, const ActionSpec& action) {
    std::vector<std::string> keys{"x", "y", "z"};  // so few that most entries meet an earlier one's
    std::map<std::string, std::vector<std::string>> servers;  // by kind
    for (NodeId server(0); server.value < scenario_.group().plan.servers; ++server.value) {
      const std::string name = scenario_.nodes.name(server), kind(scenario_.nodes.kind_of(server));
      servers[""].push_back(name);
      if (!kind.empty()) servers[kind].push_back(name);
    }
    Words out;
    for (const ActionArgument& argument : read.arguments) {
      if (out.contains(argument.text)) continue;
      if (argument.type == "value") {
        // A checker identifies a write by its value, but a comparison should often succeed.
        const bool may_repeat = scenario_.rules().has(quirk::drawn_writes_repeat)
                                    ? !action.needs_new_value && &argument != &read.arguments.back()
                                    : is_listed(argument.text, read.compared);
        const bool repeats = may_repeat && values_ > 0 && pick(2) == 0;
        const uint64_t value = repeats ? 1 + pick(values_) : ++values_;
        out[argument.text] = Value::number(static_cast<int64_t>(value));
        continue;
      }
      std::vector<std::string>& unused =
          argument.type == "key" ? keys : servers[kind_in(argument.text)];
      if (unused.empty()) unused.push_back(argument.text);
      const auto chosen = unused.begin() + static_cast<ptrdiff_t>(pick(unused.size()));
      out[argument.text] = Value::string(*chosen);
      unused.erase(chosen);
    }
    return out;
  }

  const Scenario& scenario_;
  uint64_t key_, draws_ = 0, values_ = 0;
};

std::vector<Value> draw_entries(const Scenario& scenario, const Protocol& protocol, uint64_t seed) {
  Reading checked_before;
  checked_before.set_nodes(scenario.nodes);
  const std::shared_ptr<const StorySpec> read = read_examples(scenario, protocol, checked_before);
  const std::vector<Value>& examples = scenario.tree.at_pointer(kExamples)->items;
  const ActionList actions = all_actions(protocol);
  EntryDrawer drawer(scenario, seed);
  std::vector<Value> out(kFewestEntries + drawer.pick(kMostEntries - kFewestEntries + 1));
  for (Value& entry : out) {
    const size_t i = drawer.pick(examples.size());
    entry = drawer.entry(examples[i], read->entries[i], *action_in(examples[i], actions));
  }
  return out;
}

std::optional<Scenario> if_valid(Value tree, const std::string& source, const Registry& registry) {
  try {
    return read_scenario(std::move(tree), source, registry);
  } catch (const InputError&) {
    return std::nullopt;
  }
}

// The default swarm measures the protocol's timing, and gives a slow one longer to recover.
struct TimeLimits {
  Value liveness = Value::boolean(true);
  int64_t factor = 1;  // of each action's timeout
};

TimeLimits measure_time_limits(Value cluster, const Protocol& protocol, const Registry& registry) {
  if (!protocol.workloads.empty()) cluster.set("clients", Value::object());
  cluster.set("swarm", Value::string("default"));
  const std::optional<Scenario> scenario = if_valid(std::move(cluster), protocol.name, registry);
  const Value* liveness = scenario ? scenario->tree.find("liveness") : nullptr;
  if (liveness == nullptr) return {};
  const auto times = [](Duration time, Duration usual) { return (time.ns - 1) / usual.ns + 1; };
  const int64_t factor = std::max(times(scenario->liveness.bound, LivenessSpec{}.bound),
                                  times(scenario->liveness.grace, kDefaultGrace));
  return factor > 1 ? TimeLimits{*liveness, factor} : TimeLimits{};
}

void check_examples(const Scenario& scenario, const Protocol& protocol, Reading& reading) {
  const At list{*scenario.tree.at_pointer(kExamples), nullptr, kExamples};
  for (const char* key : {"events", "playground", "continuation", "groups"}) {
    if (scenario.tree.find(key) == nullptr) continue;
    return reading.problem(list, std::string("a scenario with \"") + key + "\" cannot draw a story",
                           "", "remove one of them");
  }
  if (list.value.items.empty()) return reading.expected(list, "a list of at least one action");
  const std::shared_ptr<const StorySpec> read = read_examples(scenario, protocol, reading);
  for (size_t i = 0; i < read->entries.size() && reading.clean(); ++i) {
    if (action_in(list.value.items[i], all_actions(protocol)) == nullptr)
      reading.expected(list.element(i), "an action of " + protocol.name);
  }
}

// Since the shrinker tries only valid stories, it cannot turn a failure into one of these.
void check_awaited_responses(const Scenario& scenario, const Protocol& protocol, Reading& reading) {
  const ClusterPlan& plan = scenario.groups.back().plan;
  const At events{*scenario.tree.find("events"), nullptr, "/events"};
  size_t calls = 0;
  for (size_t i = 0; i < plan.story->written(); ++i) {
    const StoryEntry& entry = plan.story->entries[i];
    if (entry.kind != StoryEntry::Kind::action) continue;
    const size_t call = calls++;
    if (!entry.expects_any_response()) continue;
    const ActionList actions = all_actions(protocol);
    const ActionSpec* action = action_in(events.value.items[i], actions);
    if (action == nullptr || action->why_unanswered == nullptr) continue;
    const std::string why = action->why_unanswered(plan, call);
    if (why.empty()) continue;
    reading.problem(events.element(i),
                    "by design, this " + action->name + " gets no response: " + why, "",
                    R"(remove its "expect")");
  }
}

}  // namespace
}  // namespace drawn_story

bool draws_story(const Value& tree) {
  const Value* swarm = tree.find("swarm");
  return swarm != nullptr && swarm->find("actions") != nullptr;
}

std::optional<Scenario> draw_story(const Scenario& scenario, const Registry& registry,
                                   uint64_t seed) {
  if (!draws_story(scenario.tree)) return std::nullopt;
  const Protocol& protocol = *registry.find(scenario.group().protocol);
  Value tree = scenario.tree;
  tree.find("swarm")->erase("actions");
  if (scenario.swarm.empty()) tree.erase("swarm");
  if (!scenario.swarm.empty() || !protocol.strict_campaigns.under(scenario.rules()))
    tree.set("disturbed", Value::boolean(true));
  const auto read = [&](const std::vector<Value>& entries) {
    tree.set("events", Value::array(entries));
    return drawn_story::if_valid(tree, scenario.source, registry);
  };
  const std::vector<Value> entries = drawn_story::draw_entries(scenario, protocol, seed);
  std::optional<Scenario> out = read(entries);
  if (!out) {  // leave out each entry that the protocol refuses after the earlier ones
    std::vector<Value> kept;
    for (const Value& entry : entries) {
      kept.push_back(entry);
      if (std::optional<Scenario> longer = read(kept)) {
        out = std::move(longer);
      } else {
        kept.pop_back();
      }
    }
  }
  if (!out) {
    tree.set("events", Value::array({Value::object().with("wait", Value::string("1s"))}));
    out = read_scenario(std::move(tree), scenario.source, registry);
  }
  auto story = std::make_shared<StorySpec>(*out->story);
  story->is_drawn = true;
  out->story = std::move(story);
  out->drawn = scenario.drawn;
  out->sampled_ranges = scenario.sampled_ranges;
  return out;
}

void check_drawn_actions(const Scenario& scenario, const Registry& registry, Reading& reading) {
  const ScenarioGroup& group = scenario.groups.back();
  if (draws_story(scenario.tree))
    return drawn_story::check_examples(scenario, *registry.find(group.protocol), reading);
  if (group.plan.story && scenario.tree.find("events") != nullptr)
    drawn_story::check_awaited_responses(scenario, *registry.find(group.protocol), reading);
}

std::optional<Value> swarm_of_actions(Value cluster, const Protocol& protocol,
                                      const Registry& registry) {
  const auto accepts = [&](const char* key, Value value) {
    return drawn_story::if_valid(Value(cluster).with(key, std::move(value)), protocol.name,
                                 registry)
        .has_value();
  };
  ActionList variants;
  for (const auto& action : all_actions(protocol)) {
    variants.push_back(action);
    for (const std::string& example : action->more_examples) {
      ActionSpec variant = *action;
      variant.example = example;
      add_action(variants, std::move(variant));
    }
  }
  Value swarm = Value::object().with("actions", Value::array());
  std::vector<Value>& examples = swarm.find("actions")->items;
  const drawn_story::TimeLimits limits =
      drawn_story::measure_time_limits(cluster, protocol, registry);
  for (Value example : example_entries(variants)) {
    if (limits.factor > 1 && example.find("timeout") == nullptr) {
      const Duration usual = action_in(example, variants)->timeout;
      example.set("timeout",
                  Value::string(format_duration(std::min(usual * limits.factor, kMaxDuration))));
    }
    Value alone = Value::array({Value(example).with("expect", Value::string(kAnyResponse))});
    examples.push_back(example);
    if (!accepts("events", std::move(alone)) || !accepts("swarm", swarm)) examples.pop_back();
  }
  if (examples.empty()) return std::nullopt;
  cluster.set("swarm", std::move(swarm));
  if (!protocol.strict_campaigns) return cluster;
  // A refusal is a response too, so only the liveness check shows that the cluster still works.
  cluster.set("liveness", limits.liveness);
  Value with_clients = Value(cluster).with("clients", Value::object());
  const auto scenario = drawn_story::if_valid(with_clients, protocol.name, registry);
  if (!scenario) return cluster;
  const std::vector<std::string> settings = default_swarm::served_keys(*scenario, registry);
  apply_settings(with_clients, settings);
  return settings.empty() ? cluster : with_clients;
}

}  // namespace ordain
