#include "sim/scenario/request/requested_mutants.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace {

constexpr size_t kMostListedMutants = 12;

std::string short_mutant_name(const std::string& mutant) {
  return mutant.substr(mutant.find('.') + 1);
}

std::string full_mutant_name(const std::string& word, const Scenario& scenario,
                             const Registry& registry) {
  std::vector<std::string> known, matches;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const MutantEntry& mutant : registry.find(group.protocol)->mutants) {
      if (mutant.name == word) return word;
      if (!is_listed(short_mutant_name(mutant.name), known))
        known.push_back(short_mutant_name(mutant.name));
      if (short_mutant_name(mutant.name) == word && !is_listed(mutant.name, matches))
        matches.push_back(mutant.name);
    }
  }
  if (matches.size() == 1) return matches.front();
  if (matches.size() > 1) {
    throw InputError("--mutant", Problem{"", "several mutants are named \"" + word + "\"",
                                         "one of: " + join(matches, ", "), ""});
  }
  const std::string missing = scenario.protocol + " has no mutant \"" + word + "\"";
  for (const Protocol& other : registry.protocols()) {
    if (other.role_only || !is_listed(word, names_of(other.mutants))) continue;
    throw InputError("--mutant",
                     Problem{"", missing, "it belongs to " + usual_name(other),
                             "try `ordain fuzz " + usual_name(other) + " --mutant " + word + "`"});
  }
  Problem problem{"", missing, "", did_you_mean(short_mutant_name(word), known)};
  if (known.size() <= kMostListedMutants) {
    problem.allowed = known.empty() ? "it has none" : "one of: " + join(known, ", ");
  } else if (problem.suggestion.empty()) {
    problem.allowed = "for example: " + known.front();
  }
  if (problem.suggestion.empty() && !known.empty())
    problem.suggestion = "`ordain list mutants " + scenario.protocol + "` describes them";
  throw InputError("--mutant", problem);
}

// Returns the object that has the group's settings. An entry with a count numbers its groups.
Value& entry_of_group(Value& tree, const ScenarioGroup& group) {
  Value* groups = tree.find("groups");
  for (std::string name = group.name; groups != nullptr && !name.empty(); name.pop_back()) {
    if (Value* entry = groups->find(name)) return *entry;
  }
  return tree;
}

}  // namespace

Scenario with_named_mutant(const Scenario& scenario, const std::string& word,
                           const Registry& registry) {
  const std::string name = full_mutant_name(word, scenario, registry);
  Value tree = scenario.unexpanded ? *scenario.unexpanded : scenario.tree;
  for (const ScenarioGroup& group : scenario.groups) {
    if (!is_listed(name, names_of(registry.find(group.protocol)->mutants))) continue;
    std::vector<std::string> enabled = group.plan.mutants;
    if (!is_listed(name, enabled)) enabled.push_back(name);
    entry_of_group(tree, group).set("mutants", Value::strings(enabled));
  }
  try {
    return read_scenario(std::move(tree), scenario.source, registry);
  } catch (const InputError& error) {
    Problem problem = error.problems().front();
    problem.place.clear();
    if (problem.suggestion.empty())
      problem.suggestion = "change settings with --set /config/KEY=VALUE";
    throw InputError("--mutant " + word, problem);
  }
}

std::optional<Problem> why_hidden(const MutantEntry& mutant, const ClusterPlan& plan) {
  const std::string reason = mutant.refuse ? mutant.refuse(plan) : "";
  if (reason.empty()) return std::nullopt;
  return Problem{"", "this scenario cannot trigger the mutant " + mutant.name + ": " + reason,
                 mutant.armed_by.empty() ? "" : "it needs: " + mutant.armed_by, ""};
}

void require_armed_story(const Scenario& scenario, const Registry& registry) {
  if (!scenario.story) return;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const MutantEntry& mutant : registry.find(group.protocol)->mutants) {
      if (!is_listed(mutant.name, group.plan.mutants)) continue;
      if (const auto hidden = why_hidden(mutant, group.plan))
        throw InputError(scenario.source, *hidden);
    }
  }
}

}  // namespace ordain
