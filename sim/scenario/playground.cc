#include "sim/scenario/playground.h"

#include "sim/base/strings.h"
#include "sim/scenario/group_reader.h"
#include "sim/scenario/message_pattern.h"
#include "sim/scenario/story_reader.h"

namespace ordain {

std::shared_ptr<const AnyTable> playground_table() {
  using Text = PlaygroundText;
  const auto type = [](const char* name) {
    return Value::object().with("type", Value::string(name));
  };
  static const auto setting =
      Table<Text::Setting>("playground setting")
          .field("name", &Text::Setting::name, "its label")
          .required()
          .field("set", &Text::Setting::pointer,
                 "a pointer as in `--set`; one below `/network` applies without a restart")
          .required()
          .field("choices", &Text::Setting::choices, "the values to choose from")
          .with_schema(type("object"), "object: a label and its value")
          .required()
          .share();
  static const auto table =
      Table<Text>("playground")
          .field("actions", &Text::actions,
                 "an example entry for each button; the cluster is built as for a story of these, "
                 "in which `last` is the last server")
          .with_schema(type("array"), "list of actions")
          .field("keys", &Text::keys, "the first keys, in their order")
          .objects("settings", &Text::settings, setting, "the settings that the explorer offers")
          .field("bugs", &Text::bugs, "the mutants that the explorer offers")
          .with_schema(type("array"), "list of names")
          .field("speed", &Text::speed, "the virtual time that the explorer shows in a second")
          .at_least(microseconds(1))
          .share();
  return table;
}

PlaygroundText read_playground(const Value& playground, const Protocol& protocol, uint32_t servers,
                               Reading& reading) {
  PlaygroundText out;
  playground_table()->read({playground, nullptr, "/playground"}, &out, reading);
  if (out.actions.value != nullptr) out.offered = *out.actions.value;
  for (Value& entry : out.offered.items) {
    for (Value& argument : entry.items) {
      if (argument.text == "last") argument.text = "n" + std::to_string(servers);
    }
  }
  for (const PlaygroundText::Setting& setting : out.settings) {
    if (setting.choices.value != nullptr && setting.choices.value->keys.empty())
      reading.expected(setting.choices.at(), R"(labels with values, such as {"three": 3})");
  }
  if (out.bugs.value == nullptr || !codec::is_list(out.bugs.at(), reading)) return out;
  const At bugs = out.bugs.at();
  for (size_t i = 0; i < bugs.value.items.size(); ++i) {
    out.mutants.push_back(known_entry(bugs.element(i), bugs.value.items[i].text, protocol.mutants,
                                      "mutant", protocol.name, reading));
  }
  return out;
}

GrowingStory::GrowingStory(Scenario scenario, const Registry& registry)
    : registry_(registry), start_(scenario), scenario_(std::move(scenario)) {
  if (!is_playground(scenario_.group().plan)) {
    throw InputError(scenario_.source, Problem{"/playground", "this scenario is not a playground",
                                               "", R"(add "playground": {"actions": [...]})"});
  }
  if (scenario_.liveness.on) {
    throw InputError(scenario_.source, Problem{"/liveness", "the explorer never heals a playground",
                                               "", "remove this key"});
  }
  story_ = std::make_shared<StorySpec>(*scenario_.story);
  story_->earliest_end.reset();
  scenario_.story = scenario_.group().plan.story = story_;
  // Sentences take their words from the groups, which must see those of later entries too.
  std::vector<Group> groups(scenario_.nodes.begin(), scenario_.nodes.end());
  groups.back().naming.words = {story_, &story_->words};
  Groups renamed(std::move(groups), scenario_.nodes.hosts());
  renamed.set_regions(scenario_.nodes.regions());
  scenario_.nodes = std::move(renamed);
  nodes_ = named_nodes(scenario_, registry);
}

void GrowingStory::append(const Value& entry, Time time, const Check& check) {
  Value timed = Value::object().with("at", Codec<Time>::write(time));
  for (size_t i = 0; i < entry.keys.size(); ++i) {
    const std::string& key = entry.keys[i].name;
    // Earlier entries arm the rules of these, so they would change the past.
    if (is_listed(key, {"when", "every", "expect", "never"})) {
      throw InputError(
          scenario_.source,
          Problem{"", "an entry with \"" + key + "\" cannot be added to a running story", "",
                  "edit the story"});
    }
    if (key != "at") timed.set(key, entry.items[i]);
  }
  std::vector<Value>& list = scenario_.tree.find("events")->items;
  const size_t rules = story_->rules.size(), times = story_->timed.size();
  StoryWords words = story_->words;
  list.push_back(std::move(timed));
  std::vector<Problem> problems = read_last(check);
  if (problems.empty()) return;
  list.pop_back();
  story_->entries.resize(list.size());
  story_->rules.resize(rules);
  story_->timed.resize(times);
  story_->words = std::move(words);
  throw InputError(scenario_.source, std::move(problems));
}

std::vector<Problem> GrowingStory::read_last(const Check& check) {
  const Value& tree = scenario_.tree;
  const ClusterPlan& plan = scenario_.group().plan;
  const Protocol& protocol = *registry_.find(scenario_.group().protocol);
  const At events{*tree.find("events"), nullptr, "/events"};
  Reading reading;
  reading.set_nodes(scenario_.nodes);
  read_last_entry({events, &protocol, tree.find("clients"), {}, tree.find("playground")}, plan,
                  *story_, reading);
  MessageCatalog messages(scenario_, registry_);
  const FaultContext context{protocol.facts,
                             scenario_.network,
                             scenario_.disk,
                             scenario_.fault_semantics,
                             protocol.has_leader(),
                             false,
                             nullptr,
                             &messages};
  if (reading.clean())
    read_last_rule(events, {context, start_, registry_, nodes_}, *story_, reading);
  if (!reading.clean()) return reading.problems();
  const std::string reason = check(story_->entries.back());
  if (!reason.empty()) return {{"", reason, "", ""}};
  return protocol.check_config ? protocol.check_config(plan) : std::vector<Problem>{};
}

}  // namespace ordain
