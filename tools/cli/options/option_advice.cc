#include "tools/cli/options/option_advice.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_guide.h"
#include "tools/cli/options/command_trial.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace option_lookup {
namespace {

using Words = std::vector<std::string>;

struct UnknownOption {
  std::string typed;
  std::optional<std::string> value;
  size_t index = 0;    // of its part of the command
  std::string time{};  // of a fault, from an --at that was meant for it

  std::string name() const { return typed.substr(typed.starts_with("--") ? 2 : 1); }
  std::string key() const { return replace_all(name(), "-", "_"); }
};

bool accepts(const CLI::App& verb, const std::string& option) {
  return verb.get_option_no_throw(option) != nullptr;
}

bool is_option(const std::string& word) {
  return word.starts_with('-') && word.find_first_not_of("-0123456789.") <= 2;
}

std::string timed_setting(const std::string& time, const std::string& action) {
  return R"(faults.-={"at":)" + write_value_inline(Value::string(time)) + "," + action + "}";
}

// A repair comes after the fault that it ends.
std::string usual_time(const std::string& key) {
  const FaultRow* row = find_fault_row(key);
  return row != nullptr && row->is_repair() ? "2s" : "1s";
}

std::string fault_setting(const std::string& key, const std::string& target,
                          const std::string& time) {
  const bool at_vote = target == "coordinator";
  const std::string node = write_value_inline(target.find(',') != target.npos
                                                  ? Value::strings(split_at_commas(target))
                                                  : Value::string(at_vote ? "reporter" : target));
  std::string action = '"' + key + "\":" + node;
  if (key == "isolate" || (key == "partition" && !is_listed(target, {"ring", "random"})))
    action = R"("partition":{"isolate":)" + node + "}";
  if (at_vote) return R"(faults.-={"when":{"fact":"votes_requested"},)" + action + "}";
  return timed_setting(time.empty() ? usual_time(key) : time, action);
}

// Other sections control the run or the checks, and their keys are misleading as options: --until
// is not meant for /continuation/until.
bool describes_cluster(const std::string& pointer) {
  const size_t end = pointer.find('/', 1);
  return end == pointer.npos ||
         is_listed(pointer.substr(0, end), {"/config", "/clients", "/network", "/disk", "/clocks"});
}

// A command without its unknown options. Each replacement that works stays in it, so that all
// advice also works together.
class Adviser {
 public:
  Adviser(const CLI::App& verb, const Words& arguments) : verb_(verb) {
    bool has_ended = false;
    for (size_t i = 0; i < arguments.size(); ++i) {
      const std::string& word = arguments[i];
      has_ended |= word == "--";
      if (has_ended || !is_unknown(word)) {
        parts_.push_back({word});
        if (awaits_value(verb, word) != nullptr && i + 1 < arguments.size()) {
          parts_.back().push_back(arguments[++i]);
        } else if (i > 0) {
          take_scenario(word);
        }
        continue;
      }
      NameAndValue option(word);
      const std::string next = i + 1 < arguments.size() ? arguments[i + 1] : "--";
      if (!option.value && next != "--" && !is_option(next) && !take_scenario(next))
        option.value = arguments[++i];
      unknown_.push_back({option.name, option.value, parts_.size()});
      parts_.emplace_back();
    }
    if (takes_faults() && accepts(verb, "--state") && verb.count("--state") == 0) take_times();
  }

  const std::vector<UnknownOption>& unknown() const { return unknown_; }

  // Returns one valid command, which resembles the option if possible, and where to find more.
  std::string guide(const UnknownOption& option) const {
    const Words similar = likely_spellings(option.name(), option_names());
    std::string out =
        command_guide(verb_.get_name(), similar.empty() ? "" : "--" + similar[0] + " ");
    if (verb_.get_name() == "test") out += "\nPut the program's own options after --";
    const std::string list = names_program(verb_) ? "" : list_guide(system_, builtin_registry());
    if (list.empty()) return out;
    const std::string scenario =
        similar_scenario_guide(option.value.value_or(""), system_, builtin_registry());
    return (scenario.empty() ? out + "\n" : scenario) + list;
  }

  // Returns the errors of the known arguments, and removes their options, which fail every trial.
  std::vector<Problem> take_other_errors() {
    constexpr size_t kMostParts = 20;
    std::vector<Problem> out;
    if (names_program(verb_) || parts_.size() > kMostParts) return out;
    std::optional<Problem> problem = try_parts();
    for (size_t i = parts_.size(); problem && i-- > 0;) {
      if (parts_[i].empty() || !is_option(parts_[i].front())) continue;
      Words removed = std::exchange(parts_[i], {});
      std::optional<Problem> next = try_parts();
      // Only the parser's errors have no place. A new one means that another option needs this one.
      if (next &&
          (next->text() == problem->text() || (next->place.empty() && !problem->place.empty()))) {
        parts_[i] = std::move(removed);
        continue;
      }
      out.push_back(*problem);
      problem = std::move(next);
      i = parts_.size();
    }
    if (problem && !problem->place.empty()) out.push_back(*problem);
    return out;
  }

  std::string advice(const UnknownOption& option) {
    for (const Words& words : rewritings(option)) {
      if (try_replacement(option, words)) continue;
      return "write " + words[0] + " " + shell_word(words[1]);
    }
    for (const std::string& name : likely_spellings(option.name(), option_names())) {
      Words words{"--" + name};
      if (option.value) words.push_back(*option.value);
      if (!try_replacement(option, words)) return "did you mean \"--" + name + "\"?";
    }
    return "";
  }

  // Returns why the option is not valid as the scenario's key of the same name, or "".
  std::string misfit(const UnknownOption& option) {
    const Words words = as_setting(option.key(), option);
    const auto problem =
        words.empty() || !option.value ? std::nullopt : try_replacement(option, words);
    if (!problem || problem->option != words[0]) return "";
    return "as " + problem->text();
  }

  // Returns a timed entry of the fault that the option is named after, or "".
  std::string fault_example(const UnknownOption& option) {
    const std::string key = option.key();
    if (!takes_faults() || find_fault_row(key) == nullptr) return "";
    Words values;
    for (const ScenarioExample& each : scenario_examples()) {
      if (each.pointer == "/faults/0/" + key) values.emplace_back(each.text);
    }
    values.insert(values.end(), {R"("n1")", R"("all")", R"({"from": "n1"})"});
    for (const std::string& time : {option.time, usual_time(key)}) {
      for (const std::string& value : values) {
        const std::string setting = timed_setting(time, '"' + key + "\":" + value);
        if (!time.empty() && !try_replacement(option, {"--set", setting}))
          return "a timed fault is a setting, such as --set " + shell_word(setting);
      }
    }
    return "";
  }

 private:
  Words option_names() const {
    Words out;
    for (const CLI::Option* each : verb_.get_options())
      out.insert(out.end(), each->get_lnames().begin(), each->get_lnames().end());
    return out;
  }

  bool takes_faults() const { return scenario_ && accepts(verb_, "--nemesis"); }

  // Gives each --at to the fault before it, or else to the first one.
  void take_times() {
    for (size_t i = 0; i < parts_.size(); ++i) {
      if (parts_[i].empty()) continue;
      const NameAndValue at(join(parts_[i], "="));
      if (at.name != "--at" || !at.value) continue;
      UnknownOption* fault = nullptr;
      for (UnknownOption& each : unknown_) {
        const bool is_fault = find_fault_row(each.key()) != nullptr || each.key() == "isolate";
        if (is_fault && each.time.empty() && (fault == nullptr || each.index < i)) fault = &each;
      }
      if (fault == nullptr) return;
      fault->time = *at.value;
      parts_[i].clear();
    }
  }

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
    system_ = system_in_name(word, builtin_registry());
    if (system_.empty()) system_ = system_in_file(*scenario_);
    return true;
  }

  std::optional<Problem> try_parts() const {
    Words command;
    for (const Words& part : parts_) command.insert(command.end(), part.begin(), part.end());
    return try_command(command);
  }

  // Keeps the words in the option's place, or returns their problem.
  std::optional<Problem> try_replacement(const UnknownOption& option, const Words& words) {
    parts_[option.index] = words;
    std::optional<Problem> problem = try_parts();
    if (problem) parts_[option.index].clear();
    return problem;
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
          {{key, value}}, scenario_.value_or(Value::object()), builtin_registry())[0];
      if (!describes_cluster(setting.pointer)) return {};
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
    const Words fault{"--set", fault_setting(option.key(), option.value.value_or(""), option.time)};
    if (!option.time.empty()) return {fault};
    std::vector<Words> out{as_setting(option.key(), option)};
    if (!option.value) {
      out.push_back({"--faults", option.name() == "no-faults" ? "none" : option.name()});
      out.push_back({"--format", option.name()});
    } else if (takes_faults()) {
      out.push_back({"--faults", option.name() + "=" + *option.value});
      out.push_back(fault);
    }
    std::erase(out, Words{});
    return out;
  }

  const CLI::App& verb_;
  std::vector<Words> parts_;  // an option with its value, or one other argument
  std::vector<UnknownOption> unknown_;
  std::optional<Value> scenario_;
  std::string system_;
};

// Quotes the option's help, if it has only one, because its name may promise something else.
std::string owners_of(const CLI::App& app, const std::string& option) {
  Words owners;
  std::set<std::string> helps;
  for (const CLI::App* verb : listed_subcommands(app)) {
    if (!accepts(*verb, option)) continue;
    owners.push_back(verb->get_name());
    helps.insert(verb->get_option(option)->get_description());
  }
  if (owners.empty()) return "";
  constexpr size_t kLongestHelp = 120;  // a longer one lists values, which would bury the answer
  const bool has_help =
      helps.size() == 1 && !helps.begin()->empty() && helps.begin()->size() <= kLongestHelp;
  return "it is an option only of " + join(owners, ", ") + (has_help ? ": " + *helps.begin() : "");
}

}  // namespace
}  // namespace option_lookup

OptionErrors unknown_options(const CLI::App& app, const CLI::App& verb,
                             const std::vector<std::string>& arguments) {
  constexpr size_t kMostListed = 10;
  option_lookup::Adviser adviser(verb, arguments);
  OptionErrors out;
  // An option may need the misspelled one, so the first trials have the whole command.
  for (const option_lookup::UnknownOption& option : adviser.unknown()) {
    if (out.problems.size() == kMostListed) break;
    out.problems.push_back(
        {"", "unknown option \"" + option.typed + "\"", "", adviser.advice(option)});
  }
  if (out.problems.empty()) return out;
  const std::vector<Problem> others = adviser.take_other_errors();
  for (size_t i = 0; i < out.problems.size(); ++i) {
    Problem& problem = out.problems[i];
    const option_lookup::UnknownOption& option = adviser.unknown()[i];
    if (!option.time.empty()) problem.message += "; remove --at too, which does not time a fault";
    if (problem.suggestion.empty()) problem.suggestion = adviser.advice(option);
    if (!problem.suggestion.empty()) continue;
    problem.allowed = adviser.fault_example(option);
    if (problem.allowed.empty()) problem.allowed = adviser.misfit(option);
    if (!problem.allowed.empty()) continue;
    problem.allowed = option_lookup::owners_of(app, option.typed);
    if (out.guide.empty()) out.guide = adviser.guide(option);
  }
  out.problems.insert(out.problems.end(), others.begin(), others.end());
  return out;
}

}  // namespace ordain::cli
