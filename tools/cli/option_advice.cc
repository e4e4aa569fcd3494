#include "tools/cli/option_advice.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/base/strings.h"
#include "sim/scenario/action_text.h"
#include "sim/scenario/named_faults.h"
#include "sim/scenario/setting_names.h"
#include "sim/scenario/systems.h"
#include "tools/api/requests.h"
#include "tools/cli/program_options.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/shared_options.h"
#include "tools/cli/shipped_paths.h"
#include "tools/files/scenario_names.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace option_lookup {
namespace {

bool accepts(const CLI::App& verb, const std::string& option) {
  return verb.get_option_no_throw(option) != nullptr;
}

// Edit distance alone would offer --jobs for --loss.
std::optional<std::string> misspelled(const std::string& word, std::vector<std::string> known) {
  const size_t start = word.starts_with("--") ? 4 : 2;
  std::erase_if(known, [&](const std::string& other) {
    return !other.starts_with(word.substr(0, start)) &&
           !(word.size() > start + 1 && other.ends_with(word.substr(start))) &&
           !std::is_permutation(word.begin(), word.end(), other.begin(), other.end());
  });
  return nearest(word, known);
}

std::string nemesis_word(const std::string& name, const std::string& value) {
  const std::string word = name == "fault" || name == "faults" ? value : name;
  return word == "crash" ? "power-loss" : word;
}

std::optional<Scenario> try_to_load(const std::string& path, const ScenarioRequest& request) {
  std::error_code error;  // reading a pipe might block
  if (!may_be_scenario_name(path) && !std::filesystem::is_regular_file(shipped_file(path), error))
    return std::nullopt;
  try {
    return load_scenario_file(path, request);
  } catch (const InputError&) {
    return std::nullopt;
  }
}

// Reads an option as a key or a fault of the command's scenario.
class ScenarioAdvice {
 public:
  ScenarioAdvice(const CLI::App& verb, const std::vector<std::string>& arguments, size_t index)
      : verb_(verb), option_(arguments[index].substr(2)) {
    size_t scenario_at = 0;
    for (size_t i = 1; i < arguments.size() && scenario_at == 0 && takes_scenario(); ++i) {
      if (arguments[i].starts_with('-') || awaits_value(verb, arguments[i - 1]) != nullptr)
        continue;
      if (std::optional<Scenario> loaded = try_to_load(arguments[i], {})) {
        scenario_ = std::move(*loaded);
        scenario_at = i;
        path_ = arguments[i];
      }
    }
    const size_t next = index + 1;
    if (!option_.value && next < arguments.size() && next != scenario_at &&
        !arguments[next].starts_with('-')) {
      option_.value = arguments[next];
    }
  }

  // Returns advice with which the scenario loads, or "".
  std::string verified() const {
    if (path_.empty()) return "";
    std::vector<ScenarioRequest> requests;
    if (const auto setting = as_setting(option_.value.value_or("true")))
      requests.push_back({.settings = {*setting}});
    if (accepts(verb_, "--nemesis")) {
      if (option_.value) requests.push_back({.settings = {as_fault(*option_.value)}});
      requests.push_back({.faults = {nemesis_word(option_.name, option_.value.value_or(""))}});
    }
    for (const ScenarioRequest& request : requests) {
      if (try_to_load(path_, request)) return "write" + api::request_words(request);
    }
    return "";
  }

  // Returns advice for a key whose value is wrong or whose name is ambiguous, or for `test`.
  std::string unverified() const {
    if (verb_.get_name() == "test") return for_programs();
    if (!takes_scenario() || is_for_other_use()) return "";
    std::vector<std::string> forms;
    for (const std::string& name : setting_names(bound_registry().find(scenario_.protocol))) {
      const std::string form = "--set " + shell_word(name + "=" + option_.value.value_or("VALUE"));
      if (name == key()) return "write " + form;
      if (name.ends_with("." + key())) forms.push_back(form);
    }
    if (action_table().find(key()) != nullptr && accepts(verb_, "--nemesis"))
      return "put this fault into the scenario; see `" + command_of("list") + "faults`";
    return forms.empty() ? "" : "write " + join(forms, " or ");
  }

  // Returns advice for another system's key, or a misspelled one.
  std::string distant() const {
    if (path_.empty()) return "";
    for (const BundledSystem& system : kBundledSystems) {
      const Protocol* other = bound_registry().find(system.protocol);
      if (other != nullptr && other->name != scenario_.protocol && other->config &&
          other->config->find(key()) != nullptr) {
        return key() + " is a setting of " + other->name + ", not of " + scenario_.protocol;
      }
    }
    std::vector<std::string> known = setting_names(bound_registry().find(scenario_.protocol));
    for (std::string& name : known) name.erase(0, name.rfind('.') + 1);
    const std::optional<std::string> similar = misspelled(key(), known);
    if (!similar || is_for_other_use()) return "";
    return "did you mean --set " + shell_word(*similar + "=" + option_.value.value_or("VALUE")) +
           "?";
  }

 private:
  bool takes_scenario() const { return accepts(verb_, "--mutant"); }
  std::string key() const { return replace_all(option_.name, "-", "_"); }
  // --timeout is not meant for the clients, and `explore` has no use for a loss rate.
  bool is_for_other_use() const {
    return key() == "timeout" || key() == "seed" ||
           std::any_of(std::begin(kKeyOptions), std::end(kKeyOptions),
                       [&](const KeyOption& each) { return each.option == "--" + key(); });
  }

  std::optional<TreeSetting> as_setting(const std::string& value) const {
    if (is_for_other_use() || value.starts_with('@')) return std::nullopt;
    try {
      TreeSetting out =
          resolve_setting_names({{key(), value}}, scenario_.tree, bound_registry())[0];
      for (const KeyOption& each : kKeyOptions) {
        if (out.pointer == each.pointer && accepts(verb_, each.option))
          return each.setting(out.value.value_or(""));
      }
      return out;
    } catch (const InputError&) {
      return std::nullopt;
    }
  }

  TreeSetting as_fault(const std::string& target) const {
    const bool at_vote = target == "coordinator";
    const std::string node = write_value_inline(Value::string(at_vote ? "reporter" : target));
    std::string action = '"' + key() + "\":" + node;
    if (key() == "isolate" || (key() == "partition" && !is_listed(target, {"ring", "random"}))) {
      action = R"("partition":{"isolate":)" + node + "}";
    } else if (key() == "slow") {
      action = R"("slow":{"target":)" + node + R"(,"service_time":"50ms"})";
    }
    const std::string time = format_duration(std::min(seconds(1), scenario_.duration / 2));
    const std::string trigger =
        at_vote ? R"("when":{"fact":"votes_requested"})" : R"("at":")" + time + '"';
    return {"faults.-", "{" + trigger + "," + action + "}"};
  }

  std::string for_programs() const {
    if (key() == "duration") return "write --time-limit SECONDS";
    if (key() == "delay" && option_.value) return "write --latency MILLISECONDS";
    if (is_listed(key(), {"loss", "duplicate"}) && option_.value)
      return "write --set " + shell_word(key() + "=" + *option_.value);
    const std::string word = nemesis_word(option_.name, option_.value.value_or(""));
    return is_listed(word, fault_words(TestSubject::cluster)) ? "write --nemesis " + word : "";
  }

  const CLI::App& verb_;
  NameAndValue option_;  // without its dashes
  std::string path_;     // empty: no scenario has loaded
  Scenario scenario_;
};

}  // namespace
}  // namespace option_lookup

std::vector<std::string> options_of(const CLI::App& verb) {
  std::vector<std::string> out;
  for (const CLI::Option* option : verb.get_options()) {
    for (const std::string& name : option->get_lnames()) out.push_back("--" + name);
  }
  return out;
}

std::string owners_of_option(const CLI::App& app, const std::string& option) {
  std::vector<std::string> owners;
  for (const CLI::App* verb : app.get_subcommands({})) {
    if (!verb->get_group().empty() && option_lookup::accepts(*verb, option))
      owners.push_back(verb->get_name());
  }
  return owners.empty() ? "" : option + " is an option of " + join(owners, ", ");
}

std::string option_advice(const CLI::App& app, const CLI::App& verb,
                          const std::vector<std::string>& arguments, size_t index) {
  const std::string option = NameAndValue(arguments[index]).name;
  if (option == "--json" && option_lookup::accepts(verb, "--format"))
    return "did you mean \"--format json\"?";
  if (is_listed(option, {"--no-faults", "--no-fault", "--no-nemesis", "--no-swarm"}) &&
      option_lookup::accepts(verb, "--nemesis"))
    return "write --nemesis none";
  const option_lookup::ScenarioAdvice scenario(verb, arguments, index);
  const std::optional<std::string> similar = option_lookup::misspelled(option, options_of(verb));
  const std::string spelling = similar ? "did you mean \"" + *similar + "\"?" : "";
  const bool is_prefix = similar && (similar->starts_with(option) || option.starts_with(*similar));
  for (const std::string& advice :
       {scenario.verified(), is_prefix ? spelling : "", scenario.unverified(),
        owners_of_option(app, option), spelling, scenario.distant()}) {
    if (!advice.empty()) return advice;
  }
  return "";
}

}  // namespace ordain::cli
