#include "tools/api/loading/scenario_candidates.h"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/files/scenario_files.h"

namespace ordain {
namespace {

// The swarms sample other jobs, and their workers are too slow for real files.
std::string word_count_scenario(const std::string& protocol) {
  constexpr const char* kCommon = R"({"name": "word_count",
    "about": "Runs a job (by default, a word count) over your files; two crashes may hit it.",
    "nodes": 5, "inputs": {"text": {"text": ""}}, "duration": "2s", "seed": 1,
    "faults": [{"every": ["20ms", "200ms"], "times": 2, "crash": "any", "for": "300ms"}]})";
  constexpr const char* kMapReduce =
      R"({"block": 100000, "map_speed": 10000000, "reduce_speed": 10000000})";
  constexpr const char* kRdd = R"j({"block": 100000, "parse_speed": 10000000, "speed": 20000000,
    "program": ["text(text).flat_map(words).map(one).reduce_by_key(sum).save(counts)"]})j";
  return write_value(
      read_json(kCommon, protocol)
          .with("protocol", Value::string(protocol))
          .with("config", read_json(protocol == "rdd" ? kRdd : kMapReduce, protocol)));
}

// The user has not written that scenario's crashes, so --faults replaces them.
SettingList word_count_settings(const ScenarioRequest& request) {
  if (request.faults.empty() || request.fault_option != FaultOption::faults) return {};
  return {{"/faults", "[]"},
          {"/about", R"j("Runs a job (by default, a word count) over your files.")j"}};
}

// The swarm of RDDs has its own input "text", which NAME=PATH replaces.
bool asks_for_word_count(const std::string& protocol, const std::vector<std::string>& inputs) {
  return std::any_of(inputs.begin(), inputs.end(), [&](const std::string& typed) {
    return (protocol == "mapreduce" && typed.starts_with("text=")) ||
           ((protocol == "mapreduce" || protocol == "rdd") && is_unnamed_input(typed));
  });
}

// A ring of one or two servers cannot have the default of three replicas.
void fit_replicas_to_ring(const std::string& nodes, Value& starter) {
  if (nodes != "1" && nodes != "2") return;
  const Value all = Value::number(nodes == "1" ? 1 : 2);
  starter.set("config", Value::object().with("n", all).with("r", all).with("w", all));
}

}  // namespace

ScenarioCandidate swarm_candidate(const std::string& file) {
  ScenarioCandidate out{file};
  if (const std::string name = system_swarm_name(file); !name.empty())
    out.settings.push_back({"/name", '"' + name + '"'});
  return out;
}

std::optional<ScenarioCandidate> mutant_candidate(const Registry& registry, const std::string& word,
                                                  const ScenarioRequest& request,
                                                  const std::string& protocol) {
  if (request.mutants.size() != 1 || !request.settings.empty() || !request.faults.empty() ||
      system_called(registry, word) == nullptr) {
    return std::nullopt;
  }
  for (const MutantEntry& mutant : registry.find(protocol)->mutants) {
    const std::string& typed = request.mutants.front();
    if (mutant.name != typed && !mutant.name.ends_with("." + typed)) continue;
    return ScenarioCandidate{
        .path = std::filesystem::path(bundled_folder()).parent_path() / mutant.scenario,
        .settings = {{"/expect", R"({"verdict": "pass"})"}},
        .warning = "no swarm of " + word + " can trigger " + mutant.name +
                   ", so Ordain uses the mutant's own scenario, " + mutant.scenario};
  }
  return std::nullopt;
}

std::vector<ScenarioCandidate> scenario_candidates(const Registry& registry,
                                                   const std::string& word,
                                                   const ScenarioRequest& request,
                                                   const std::vector<std::string>& inputs) {
  const NamedScenario named = find_named_scenario(registry, word);
  if (!named.text.empty()) return {{word, named.text}};
  if (named.files.empty()) {
    refuse_unknown_name(registry, word);
    return {{shipped_file(word)}};
  }
  const Protocol* system = registry.find(protocol_called(registry, word));
  Value starter = system != nullptr ? starter_scenario(*system) : Value();
  bool has_mutants = !request.mutants.empty(), has_inputs = false, pins = false;
  std::string nodes;
  for (const TreeSetting& setting : system != nullptr
                                        ? resolve_setting_names(request.settings, starter, registry)
                                        : request.settings) {
    has_mutants |= setting.is_within("mutants");
    has_inputs |= setting.is_within("inputs");
    pins |= system != nullptr && setting.is_named();
    if (setting.is_named() && setting.is_within("nodes")) nodes = setting.value.value_or("");
  }
  if (system != nullptr && !has_inputs && asks_for_word_count(system->name, inputs))
    return {{word, word_count_scenario(system->name), word_count_settings(request)}};
  std::vector<ScenarioCandidate> out;
  for (const std::string& file : named.files) {
    SettingList& settings = out.emplace_back(swarm_candidate(file)).settings;
    if (pins) settings.push_back({"/reach", "[]"});  // its probes may need the other values
    if (!has_mutants) break;
    if (out.size() == 1) continue;
    const std::string name = system_swarm_name(file);
    out.back().warning = "the main swarm of " + word +
                         " does not fit the mutant or the settings; the first one that does is " +
                         (name.empty() ? file : name);
  }
  if (system == nullptr) return out;
  if (const auto own = mutant_candidate(registry, word, request, system->name)) out.push_back(*own);
  if (!pins) return out;
  if (system->name == "ring_store") fit_replicas_to_ring(nodes, starter);
  out.insert(!nodes.empty() && lists_ring_members(system->name) ? out.begin() : out.end(),
             ScenarioCandidate{.path = word, .text = write_value(starter), .is_plain = true});
  return out;
}

}  // namespace ordain
