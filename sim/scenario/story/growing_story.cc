#include "sim/scenario/story/growing_story.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/scenario/faults/fault_vocabulary.h"
#include "sim/scenario/story/continuation.h"
#include "sim/scenario/story/program_actions.h"

namespace ordain {
namespace {

bool has_same_arguments(const StoryEntry& a, const StoryEntry& b) {
  const auto is_same = [](const ActionArgument& x, const ActionArgument& y) {
    return x.text == y.text;
  };
  // An expected value is a further argument.
  return a.call.name == b.call.name && a.arguments.size() <= b.arguments.size() &&
         std::equal(a.arguments.begin(), a.arguments.end(), b.arguments.begin(), is_same);
}

}  // namespace

bool grows_in_place(const Scenario& scenario) {
  return is_playground(scenario.group().plan) && !scenario.liveness.on &&
         !has_continuation(scenario.tree) && scenario.repro() == nullptr;
}

GrowingStory::GrowingStory(Scenario scenario, const Registry& registry)
    : registry_(registry),
      start_(scenario),
      scenario_(std::move(scenario)),
      story_(std::make_shared<StorySpec>(scenario_.story ? *scenario_.story : StorySpec{})) {
  ScenarioGroup& group = scenario_.groups.back();
  if (scenario_.groups.size() == 1 || group.of_groups) protocol_ = registry.find(group.protocol);
  if (const Value* events = scenario_.tree.find("events")) list_ = *events;
  if (grows_in_place(scenario_)) {
    story_->earliest_end.reset();
    group.plan.story = story_;
  } else if (!story_->first_added) {
    story_->first_added = static_cast<uint32_t>(story_->entries.size());
    story_->first_client = group.plan.servers + group.plan.clients - story_->clients;
  } else if (const Value* added = scenario_.tree.at_pointer("/continuation/events")) {
    list_.items.insert(list_.items.end(), added->items.begin(), added->items.end());
  }
  SIM_ASSERT(list_.items.size() == story_->entries.size());
  scenario_.story = story_;
  // Sentences take their words from the groups, which must see those of later entries too.
  std::vector<Group> groups(scenario_.nodes.begin(), scenario_.nodes.end());
  groups.back().naming.words = {story_, &story_->words};
  Groups renamed(std::move(groups), scenario_.nodes.hosts());
  renamed.set_regions(scenario_.nodes.regions());
  scenario_.nodes = std::move(renamed);
  nodes_ = named_nodes(scenario_, registry);
}

std::optional<Time> GrowingStory::time_of(size_t entry) const {
  for (const StorySpec::Timed& timed : story_->timed) {
    if (entry_of_rule(story_->rules[timed.rule].id) == first() + entry) return timed.at;
  }
  return std::nullopt;
}

void GrowingStory::append(const Value& entry, const Check& check) {
  const size_t rules = story_->rules.size();
  StoryWords words = story_->words;
  list_.items.push_back(entry);
  Reading reading;
  read_last(reading);
  std::vector<Problem> problems = reading.problems();
  if (problems.empty()) {
    const std::string reason = check ? check(story_->entries.back()) : "";
    if (reason.empty()) return;
    problems.push_back({"", reason, "", ""});
  }
  list_.items.pop_back();
  story_->entries.resize(list_.items.size());
  story_->rules.resize(rules);
  std::erase_if(story_->timed, [&](const StorySpec::Timed& one) { return one.rule >= rules; });
  story_->words = std::move(words);
  throw InputError(scenario_.source, std::move(problems));
}

std::optional<StoryEntry> GrowingStory::preview(const Value& action) const {
  Value list = list_;
  list.items.push_back(action);
  StorySpec story = *story_;
  Reading reading;
  read_entry(list, story, reading);
  return reading.clean() ? std::optional(story.entries.back()) : std::nullopt;
}

void GrowingStory::read_entry(const Value& list, StorySpec& story, Reading& reading) const {
  const Value& tree = scenario_.tree;
  std::vector<std::string> parties = names_of(scenario_.groups);
  parties.pop_back();
  reading.set_nodes(scenario_.nodes);
  read_last_entry({{list, nullptr, "/events"},
                   protocol_,
                   tree.find("clients"),
                   parties,
                   tree.find("playground"),
                   scenario_.rules()},
                  scenario_.groups.back().plan, story, reading);
}

void GrowingStory::read_last(Reading& reading) {
  const At events{list_, nullptr, "/events"};
  const At at = entry_at(events, *story_, list_.items.size() - 1);
  // Earlier entries arm the rules of these, so they would change the past.
  for (const std::string key : {"when", "every", "expect", "never"}) {
    if (at.value.find(key) == nullptr) continue;
    return reading.problem(at, "an entry with \"" + key + "\" cannot be added to a running story",
                           "", R"(write it into the scenario's "events")");
  }
  if (at.value.find("at") == nullptr)
    return reading.problem(at, R"(this entry needs "at")", R"({"at": "1s", "crash": "n1"})");
  read_entry(list_, *story_, reading);
  if (reading.clean()) read_rule(reading);
  if (reading.clean() && story_->entries.back().kind == StoryEntry::Kind::action)
    check_action(at, reading);
}

void GrowingStory::read_rule(Reading& reading) {
  FaultVocabulary vocabulary(scenario_, registry_);
  read_last_rule({list_, nullptr, "/events"}, {vocabulary.context(), start_, registry_, nodes_},
                 *story_, reading);
}

void GrowingStory::check_action(const At& at, Reading& reading) const {
  ClusterPlan plan = scenario_.groups.back().plan;
  const StoryEntry& last = story_->entries.back();
  if (last.is_added && action_in(at.value, actions_of(*protocol_, plan))->needs_new_value) {
    const bool is_number =
        !last.arguments.empty() && !story_->words.find_value(last.arguments.back().text);
    const auto is_same = [&](const StoryEntry& other) { return has_same_arguments(last, other); };
    if ((is_number && plan.clients > plan.story_clients) ||
        std::any_of(story_->entries.begin(), story_->entries.end() - 1, is_same)) {
      return reading.problem(at, "this run may already use that value", "", "choose a new word");
    }
  }
  if (!protocol_->check_config) return;
  plan.story = story_;
  for (const Problem& problem : protocol_->check_config(plan))
    reading.problem(at, problem.message, problem.allowed, problem.suggestion);
}

}  // namespace ordain
