#include "tools/cli/option_advice.h"

#include <algorithm>
#include <optional>

#include "sim/base/strings.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/setting_names.h"
#include "tools/cli/command_trial.h"
#include "tools/cli/help_examples.h"
#include "tools/cli/program_options.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/shared_options.h"
#include "tools/cli/shipped_paths.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace option_lookup {
namespace {

using Words = std::vector<std::string>;

struct UnknownOption {
  std::string typed;
  std::optional<std::string> value;
  size_t index = 0;  // where it stood among the other arguments

  std::string name() const { return typed.substr(typed.starts_with("--") ? 2 : 1); }
  std::string key() const { return replace_all(name(), "-", "_"); }
};

bool accepts(const CLI::App& verb, const std::string& option) {
  return verb.get_option_no_throw(option) != nullptr;
}

bool is_option(const std::string& word) {
  return word.starts_with('-') && word.find_first_not_of("-0123456789.") <= 2;
}

std::string fault_setting(const std::string& key, const std::string& target) {
  const bool at_vote = target == "coordinator";
  const std::string node = write_value_inline(Value::string(at_vote ? "reporter" : target));
  std::string action = '"' + key + "\":" + node;
  if (key == "isolate" || (key == "partition" && !is_listed(target, {"ring", "random"})))
    action = R"("partition":{"isolate":)" + node + "}";
  return (at_vote ? R"(faults.-={"when":{"fact":"votes_requested"},)" : R"(faults.-={"at":"1s",)") +
         action + "}";
}

// A command without its unknown options, in which their replacements are tried one at a time.
class Adviser {
 public:
  Adviser(const CLI::App& verb, const Words& arguments) : verb_(verb) {
    bool has_ended = false;
    for (size_t i = 0; i < arguments.size(); ++i) {
      const std::string& word = arguments[i];
      has_ended |= word == "--";
      if (has_ended || !is_unknown(word)) {
        rest_.push_back(word);
        if (awaits_value(verb, word) != nullptr && i + 1 < arguments.size()) {
          rest_.push_back(arguments[++i]);
        } else if (i > 0) {
          take_scenario(word);
        }
        continue;
      }
      NameAndValue option(word);
      const std::string next = i + 1 < arguments.size() ? arguments[i + 1] : "--";
      if (!option.value && next != "--" && !is_option(next) && !take_scenario(next))
        option.value = arguments[++i];
      unknown_.push_back({option.name, option.value, rest_.size()});
    }
  }

  const std::vector<UnknownOption>& unknown() const { return unknown_; }

  std::string advice(const UnknownOption& option) const {
    for (const Words& words : rewritings(option)) {
      if (problem_with(option, words)) continue;
      return "write " + words[0] + " " + shell_word(words[1]);
    }
    Words names;
    for (const CLI::Option* each : verb_.get_options())
      names.insert(names.end(), each->get_lnames().begin(), each->get_lnames().end());
    for (const std::string& name : likely_spellings(option.name(), names)) {
      Words words{"--" + name};
      if (option.value) words.push_back(*option.value);
      if (!problem_with(option, words)) return "did you mean \"--" + name + "\"?";
    }
    return "";
  }

  // Returns why the option is not valid as the scenario's key of the same name, or "".
  std::string misfit(const UnknownOption& option) const {
    const Words words = as_setting(option.key(), option);
    const auto problem =
        words.empty() || !option.value ? std::nullopt : problem_with(option, words);
    if (!problem || problem->option != words[0]) return "";
    return "as " + problem->text();
  }

 private:
  // A short option may have its value attached, as in -j2.
  bool is_unknown(const std::string& word) const {
    return is_option(word) &&
           !accepts(verb_, word.starts_with("--") ? NameAndValue(word).name : word.substr(0, 2));
  }

  // Returns whether the word is the command's first scenario.
  bool take_scenario(const std::string& word) {
    if (scenario_ || !accepts(verb_, "--mutant") || command_for_scenario(word).empty())
      return false;
    try {
      scenario_ = load_scenario_file(word).tree;
    } catch (const InputError&) {
      scenario_ = Value::object();
    }
    return true;
  }

  std::optional<Problem> problem_with(const UnknownOption& option, const Words& words) const {
    Words command = rest_;
    command.insert(command.begin() + static_cast<ptrdiff_t>(option.index), words.begin(),
                   words.end());
    return try_command(command);
  }

  // Returns the option that sets the scenario's key, or nothing if there is no such key.
  Words as_setting(const std::string& key, const UnknownOption& option) const {
    const std::string value = option.value.value_or("true");
    // These would load, but --timeout is not meant for the clients, nor -n for a ring's replicas.
    if (is_listed(key, {"timeout", "seed", "name", "about"}) || !option.typed.starts_with("--") ||
        value.starts_with('@'))
      return {};
    try {
      const TreeSetting setting = resolve_setting_names(
          {{key, value}}, scenario_.value_or(Value::object()), bound_registry())[0];
      for (const KeyOption& each : kKeyOptions) {
        if (setting.pointer == each.pointer && scenario_)
          return {each.option, setting.value.value_or("")};
      }
      return {"--set", key + "=" + value};
    } catch (const InputError&) {
      return {};
    }
  }

  // Returns the other options in which the option's name could stand, each with its value.
  std::vector<Words> rewritings(const UnknownOption& option) const {
    std::vector<Words> out{as_setting(option.key(), option)};
    if (!option.value) {
      out.push_back({"--faults", option.name() == "no-faults" ? "none" : option.name()});
      out.push_back({"--format", option.name()});
    } else if (scenario_ && accepts(verb_, "--nemesis")) {
      out.push_back({"--set", fault_setting(option.key(), *option.value)});
    }
    std::erase(out, Words{});
    return out;
  }

  const CLI::App& verb_;
  Words rest_;
  std::vector<UnknownOption> unknown_;
  std::optional<Value> scenario_;
};

std::string owners_of(const CLI::App& app, const std::string& option) {
  Words owners;
  for (const CLI::App* verb : app.get_subcommands({})) {
    if (!verb->get_group().empty() && accepts(*verb, option)) owners.push_back(verb->get_name());
  }
  return owners.empty() ? "" : "it is an option only of " + join(owners, ", ");
}

Problem valid_options(const CLI::App& verb) {
  Words forms;
  for (const std::string& name : common_options(verb.get_name())) {
    const std::string& value = verb.get_option(name)->get_option_text();
    forms.push_back(name);
    if (!value.empty() && value != " ") forms.back() += " " + value;
  }
  if (forms.empty()) return {"", "a command begins with a subcommand", "", "see `ordain -h`"};
  return {"", "common options: " + join(forms, ", "),
          "for example: `" + example_with_option(verb.get_name()) + "`",
          "`" + command_of(verb.get_name()) + "--help` lists all" +
              (verb.get_name() == "test" ? "; put the program's own options after --" : "")};
}

}  // namespace
}  // namespace option_lookup

std::vector<Problem> unknown_options(const CLI::App& app, const CLI::App& verb,
                                     const std::vector<std::string>& arguments) {
  constexpr size_t kMostListed = 10;
  const option_lookup::Adviser adviser(verb, arguments);
  std::vector<Problem> out;
  bool needs_list = false;
  for (const option_lookup::UnknownOption& option : adviser.unknown()) {
    if (out.size() == kMostListed) break;
    out.push_back({"", "unknown option \"" + option.typed + "\"", "", adviser.advice(option)});
    if (!out.back().suggestion.empty()) continue;
    needs_list = true;
    out.back().allowed = adviser.misfit(option);
    if (out.back().allowed.empty())
      out.back().allowed = option_lookup::owners_of(app, option.typed);
  }
  if (needs_list) out.push_back(option_lookup::valid_options(verb));
  return out;
}

}  // namespace ordain::cli
