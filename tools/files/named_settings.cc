#include "tools/files/named_settings.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/default_swarm.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace named_settings {
namespace {

using Words = std::vector<std::string>;

constexpr size_t kMostListed = 12;  // mutants in an error

// A value of --nemesis, in terms of the default swarm's kinds. `kind` is accepted as a name too.
struct NemesisRow {
  const char* name;
  const char* kind;  // the protocol must tolerate it
  const char* companion = "";
  const char* setting = nullptr;  // injects the fault even if the protocol does not tolerate it
};

constexpr NemesisRow kNemesisRows[] = {
    {"partition", "partitions", "",
     R"(/faults/-={"every":"1s","partition":"random","for":"500ms"})"},
    {"kill", "crashes", "torn_writes"},
    {"process-kill", "crashes"},
    {"power-loss", "crashes", "torn_writes"},
    {"pause", "pauses", "", R"(/faults/-={"every":"1s","pause":"any","for":"500ms"})"},
    {"clock", "clock_skew", "clock_drift"},
    {"bitflip", "bit_rot", "crashes"},
    {"truncate", "torn_writes", "crashes"},
    {"loss", "loss", "", "/network/loss=5%"},
    {"duplicate", "duplication", "", "/network/duplicate=5%"},
    {"corrupt", "corruption"},
    {"delay", "long_delays"},
    {"slow", "slow_nodes"},
};

bool has_word(const Words& words, const std::string& word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// Removes the settings with this prefix, and returns their values.
Words take_values(Words& settings, std::string_view prefix) {
  Words out;
  std::erase_if(settings, [&](const std::string& setting) {
    if (!setting.starts_with(prefix)) return false;
    out.push_back(setting.substr(prefix.size()));
    return true;
  });
  return out;
}

const NemesisRow& row_named(const std::string& word) {
  for (const NemesisRow& row : kNemesisRows) {
    if (word == row.name || word == row.kind) return row;
  }
  const Words names = scenario_nemesis_names();
  throw InputError(
      "--nemesis",
      Problem{"", "the default swarm has no fault \"" + word + "\"", "one of: " + join(names, ", "),
              did_you_mean(word.starts_with("crash") ? "kill" : word, names)});
}

bool is_rate(const std::string& fault) {
  return has_word({"loss", "duplicate", "corrupt"}, row_named(fault).name);
}

void add_default_swarm(Value& tree) {
  Value* swarm = tree.find("swarm");
  if (swarm == nullptr) {
    tree.set("swarm", Value::string("default"));
  } else if (swarm->is(Value::Kind::object)) {
    swarm->set("base", Value::string("default"));
    swarm->erase("without");
  }
}

// The swarm keeps its ranges of other settings.
void replace_swarm(Value& tree, const Words& faults) {
  Words without = default_swarm_kinds();
  std::erase(without, "reordering");          // or else the links would become FIFO
  std::erase(without, "partial_broadcasts");  // they come only with crashes
  for (const std::string& fault : faults) {
    std::erase(without, row_named(fault).kind);
    std::erase(without, row_named(fault).companion);
  }
  Value swarm = Value::object()
                    .with("base", Value::string("default"))
                    .with("without", Value::strings(without));
  if (const Value* ranges = tree.at_pointer("/swarm/config")) {
    Value& kept = swarm.set("config", *ranges);
    for (const Key& range : ranges->keys) {
      if (range.name.starts_with("/swarm/") || range.name.starts_with("/faults"))
        kept.erase(range.name);
    }
  } else if (std::all_of(faults.begin(), faults.end(), is_rate)) {
    // Other faults have several rules each. All of them in one run would stop most operations.
    swarm.set("chance", Value::string("100%"));
  }
  if (!faults.empty() || tree.find("swarm") != nullptr) tree.set("swarm", std::move(swarm));
  tree.erase("reach");  // its probes may need the other faults
}

// Returns the faults that are named one by one.
Words apply_nemesis(Value& tree, Words faults) {
  if (faults.empty() || !tree.is(Value::Kind::object)) return {};
  std::erase(faults, "none");
  if (faults.empty()) tree.erase("faults");
  std::erase(faults, "auto") > 0 ? add_default_swarm(tree) : replace_swarm(tree, faults);
  return faults;
}

Value written_tree(const Scenario& scenario) {
  return scenario.unexpanded ? *scenario.unexpanded : scenario.tree;
}

// A fault has an effect if the swarm is different without it.
void require_effect(const Scenario& scenario, const std::string& fault, const Registry& registry) {
  const std::string kind = row_named(fault).kind, option = "--nemesis " + fault;
  const Protocol* protocol = registry.find(scenario.protocol);
  if (protocol != nullptr && protocol->runs_programs) {
    throw InputError(option, Problem{"", "a program's scenario has the faults of its test", "",
                                     "pass this option to `ordain test`"});
  }
  const auto faults_of = [](const Scenario& loaded) {
    Value swarm = *loaded.tree.find("swarm");
    swarm.erase("config");
    return write_value_inline(swarm);
  };
  if (scenario.unexpanded &&
      faults_of(scenario) != faults_of(read_scenario(*scenario.unexpanded, scenario.source,
                                                     registry, {"/swarm/without/-=" + kind}))) {
    return;
  }
  const char* setting = row_named(fault).setting;
  throw InputError(option, Problem{"",
                                   scenario.protocol + " does not tolerate this fault in " +
                                       scenario.source + ", or the scenario sets it already",
                                   "",
                                   "to inject it anyway, " + (setting != nullptr
                                                                  ? "use" + setting_words({setting})
                                                                  : "write it into the scenario")});
}

std::string short_name(const std::string& mutant) { return mutant.substr(mutant.find('.') + 1); }

std::string full_name(const std::string& word, const Scenario& scenario, const Registry& registry) {
  Words known, matches;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const MutantEntry& mutant : registry.find(group.protocol)->mutants) {
      if (mutant.name == word) return word;
      if (!has_word(known, short_name(mutant.name))) known.push_back(short_name(mutant.name));
      if (short_name(mutant.name) == word && !has_word(matches, mutant.name))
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
    if (other.role_only || !has_word(names_of(other.mutants), word)) continue;
    throw InputError(
        "--mutant", Problem{"", missing, "it belongs to " + other.name,
                            "try `" + command_of("fuzz") + other.name + " --mutant " + word + "`"});
  }
  throw InputError("--mutant", Problem{"", missing,
                                       known.empty() ? "it has none"
                                       : known.size() > kMostListed
                                           ? "see `ordain list mutants " + scenario.protocol + "`"
                                           : "one of: " + join(known, ", "),
                                       did_you_mean(short_name(word), known)});
}

// Returns the object that has the group's settings. An entry with a count numbers its groups.
Value& entry_of(Value& tree, const ScenarioGroup& group) {
  Value* groups = tree.find("groups");
  for (std::string name = group.name; groups != nullptr && !name.empty(); name.pop_back()) {
    if (Value* entry = groups->find(name)) return *entry;
  }
  return tree;
}

// Enables the mutant in every group whose protocol has it.
Scenario with_mutant(const Scenario& scenario, const std::string& word, const Registry& registry) {
  const std::string name = full_name(word, scenario, registry);
  Value tree = written_tree(scenario);
  for (const ScenarioGroup& group : scenario.groups) {
    if (!has_word(names_of(registry.find(group.protocol)->mutants), name)) continue;
    Words enabled = group.plan.mutants;
    if (!has_word(enabled, name)) enabled.push_back(name);
    entry_of(tree, group).set("mutants", Value::strings(enabled));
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

}  // namespace
}  // namespace named_settings

std::string setting_words(const std::vector<std::string>& settings) {
  std::vector<std::string> plain = settings;
  std::string out;
  for (const std::string& mutant : named_settings::take_values(plain, kMutantSetting))
    out += " --mutant " + shell_word(mutant);
  const std::string faults = join(named_settings::take_values(plain, kNemesisSetting), ",");
  if (!faults.empty()) out += " --nemesis " + shell_word(faults);
  for (const std::string& setting : plain) out += " --set " + shell_word(setting);
  return out;
}

std::vector<std::string> scenario_nemesis_names() {
  std::vector<std::string> out{"auto", "none"};
  for (const auto& row : named_settings::kNemesisRows) out.emplace_back(row.name);
  return out;
}

Scenario read_with_named_settings(Value tree, const std::string& source, const Registry& registry,
                                  std::vector<std::string> settings, InputSource* files) {
  using namespace named_settings;
  const std::vector<std::string> mutants = take_values(settings, kMutantSetting);
  const std::vector<std::string> faults =
      apply_nemesis(tree, take_values(settings, kNemesisSetting));
  Scenario out = read_scenario(std::move(tree), source, registry, settings, files);
  for (const std::string& fault : faults) require_effect(out, fault, registry);
  for (const std::string& mutant : mutants) out = with_mutant(out, mutant, registry);
  return out;
}

}  // namespace ordain
