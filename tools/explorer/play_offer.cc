#include "tools/explorer/play_offer.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/scenario/story/program_actions.h"

namespace ordain::explorer {
namespace {

void replace_word(Value& value, const std::string& word, const std::string& other) {
  if (value.text == word) value = Value::string(other);
  for (Key& key : value.keys) {
    if (key.name == word) key.name = other;
  }
  for (Value& item : value.items) replace_word(item, word, other);
}

std::vector<std::string> lines_of_input(const Value& text) {
  std::string whole = text.text;
  for (const Value& line : text.items) whole += line.text + '\n';
  std::vector<std::string> out;
  for (size_t begin = 0; begin < whole.size(); begin += out.back().size() + 1)
    out.push_back(whole.substr(begin, whole.find('\n', begin) - begin));
  return out;
}

// Gives an example the keys of the run, and values that the run does not use.
Value fitted_example(Value entry, const StoryEntry& read, const ActionSpec& spec,
                     const Scenario& scenario) {
  const ClusterPlan& plan = scenario.groups.back().plan;
  const StoryWords words = plan.story ? plan.story->words : StoryWords{};
  const bool has_workload = plan.clients > plan.story_clients;
  std::vector<std::string> unused{"orange", "purple", "yellow", "green", "blue", "red"}, seen;
  std::erase_if(unused, [&](const std::string& word) { return is_listed(word, words.values); });
  uint64_t key = 0;
  for (const auto& [type, text] : read.arguments) {
    if (is_listed(text, seen)) continue;
    seen.push_back(text);
    if (type == "key") {
      const std::string name(words.translate("k" + std::to_string(key)));
      const bool is_used = has_workload || key < story_key_count(plan);
      if (is_used && !words.find_key(text)) replace_argument(entry, text, name);
      ++key;
    } else if (type == "value" && (has_workload || spec.needs_new_value) && !unused.empty()) {
      replace_argument(entry, text, unused.back());
      unused.pop_back();
    }
  }
  return entry;
}

}  // namespace

bool PlayOffer::changes_input(const Value& entry) const {
  return std::any_of(actions.begin(), actions.end(), [&](const OfferedAction& action) {
    const Value* built = action.entry.find(action.spec->input);
    const Value* given = entry.find(action.spec->input);
    return built != nullptr && given != nullptr && write_value(*built) != write_value(*given);
  });
}

PlayOffer offer_of(const GrowingStory& story) {
  PlayOffer out;
  if (story.protocol() == nullptr) return out;
  const Scenario& scenario = story.scenario();
  out.specs = actions_of(*story.protocol(), scenario.groups.back().plan);
  const ActionList& actions = out.specs;
  if (!scenario.story->first_added) {
    Reading unused;
    out.controls = read_playground(*scenario.tree.find("playground"), *story.protocol(),
                                   scenario.group().plan.servers, unused);
    for (const Value& entry : out.controls.offered.items)
      out.actions.push_back(
          {action_in(entry, actions), entry, scenario.story->offered[out.actions.size()]});
    return out;
  }
  for (Value& entry : example_entries(actions)) {
    const ActionSpec* spec = action_in(entry, actions);
    std::optional<StoryEntry> read = story.preview(entry);
    if (!read) continue;
    entry = fitted_example(entry, *read, *spec, scenario);
    read = story.preview(entry);
    if (read) out.actions.push_back({spec, entry, *read});
  }
  return out;
}

void replace_argument(Value& entry, const std::string& word, const std::string& other) {
  for (Value& item : entry.items) replace_word(item, word, other);
}

std::vector<std::string> input_lines(const Value& tree, const Protocol& protocol) {
  const Value* list =
      tree.at_pointer(tree.find("playground") != nullptr ? "/playground/actions" : "/events");
  if (list == nullptr) return {};
  const ActionList actions = all_actions(protocol);
  for (const Value& entry : list->items) {
    const ActionSpec* action = action_in(entry, actions);
    if (const Value* text = action != nullptr ? entry.find(action->input) : nullptr)
      return lines_of_input(*text);
  }
  return {};
}

}  // namespace ordain::explorer
