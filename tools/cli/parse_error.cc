#include "tools/cli/parse_error.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/cli/options.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"

namespace ordain::cli {
namespace {

bool has_option(const CLI::App& verb, const std::string& option) {
  return verb.get_option_no_throw(option) != nullptr;
}

std::string offer_scenario(const std::string& word) {
  const std::string command = command_for_scenario(word);
  return command.empty() ? "" : "did you mean `" + command + "`?";
}

CommandError unknown_verb(const CLI::App& app, const std::string& word) {
  if (is_listed(word, {"test", "serve", "live", "lab", "grade"}))
    return {{"", "this build has no subcommand \"" + word + "\"", "", kHowToGetWholeProgram}};
  std::vector<std::string> verbs;
  for (const CLI::App* verb : listed_subcommands(app)) verbs.push_back(verb->get_name());
  Problem problem{"", "unknown subcommand \"" + word + "\"", "", offer_scenario(word)};
  if (problem.suggestion.empty()) problem.suggestion = did_you_mean(word, verbs);
  if (word == "version") problem.suggestion = "did you mean \"--version\"?";
  if (!problem.suggestion.empty()) return {problem};
  problem.allowed = "one of: " + join(verbs, ", ");
  return {problem, command_guide("", word) + "\n`" + command_of("") + "list` lists the systems."};
}

CommandError unknown_option(const CLI::App& app, const CLI::App& verb, const std::string& option) {
  const std::string name = option.substr(option.starts_with("--") ? 2 : 1);
  std::vector<std::string> owners, names;
  for (const CLI::App* other : listed_subcommands(app)) {
    if (has_option(*other, option)) owners.push_back(other->get_name());
  }
  for (const CLI::Option* each : verb.get_options())
    names.insert(names.end(), each->get_lnames().begin(), each->get_lnames().end());
  Problem problem{"", "unknown option \"" + option + "\"", "", ""};
  if (name == "json" && has_option(verb, "--format"))
    return {{"", problem.message, "", "write --format json"}};
  if (!owners.empty()) {
    problem.allowed = "it is an option only of " + join(owners, ", ");
  } else if (verb.get_name() == "test") {
    problem.allowed = "the program's own options go after --";
  } else if (has_option(verb, "--set")) {
    problem.allowed = "--set KEY=VALUE changes a key of the scenario";
  }
  if (const std::optional<std::string> meant = nearest(name, names)) {
    if (owners.empty()) problem.allowed.clear();
    problem.suggestion = "did you mean \"--" + *meant + "\"?";
    return {problem};
  }
  return {problem, command_guide(verb.get_name(), name)};
}

// The word may begin a command, and assign a secret.
CommandError unexpected_word(const CLI::App& verb, const std::string& word) {
  const std::string shown = shortened(without_values({word}).front(), 100);
  Problem problem{"", "unexpected word " + to_json(shown), "", ""};
  if (verb.get_name() != "test") return {problem, command_guide(verb.get_name())};
  problem.allowed = kHowToNameTestedProgram;
  problem.suggestion = offer_scenario(word);
  return {problem};
}

// The parser gives an option's choices only as part of its type, as in "TEXT:{text,json}".
std::optional<Problem> unknown_choice(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const size_t open = type.find('{');
  if (open == type.npos) return std::nullopt;
  const auto choices = split_at_commas(type.substr(open + 1, type.find('}') - open - 1));
  for (const std::string& word : option.results()) {
    if (is_listed(word, choices)) continue;
    return Problem{option.get_name(), "unknown value " + to_json(shortened(word, 100)),
                   "one of: " + join(choices, ", "), did_you_mean(word, choices)};
  }
  return std::nullopt;
}

}  // namespace

CommandError explain(const CLI::App& app, const CLI::ParseError& error,
                     const std::vector<std::string>& arguments) {
  const CLI::App* named = subcommand_named(app, arguments.front());
  if (named == nullptr && !arguments.front().starts_with('-'))
    return unknown_verb(app, arguments.front());
  const CLI::App& verb = named != nullptr ? *named : app;
  // A word that is left over may have caused the parser's other errors, so it comes first.
  for (const std::string& word : verb.remaining()) {
    if (word == "--") continue;
    const bool is_option = word.starts_with('-') && word.find_first_not_of("-0123456789.") <= 2;
    return is_option ? unknown_option(app, verb, NameAndValue(word).name)
                     : unexpected_word(verb, word);
  }
  for (const CLI::Option* option : verb.get_options()) {
    if (const std::optional<Problem> problem = unknown_choice(*option)) return {*problem};
  }
  Problem problem{"", error.what(), "", ""};
  const CLI::Option* last = awaits_value(verb, arguments.back());
  if (last != nullptr && last->count() == 0) {
    problem.message = arguments.back() + " needs a value: " + last->get_option_text();
    problem.allowed = last->get_description();
  }
  return {problem, command_guide(verb.get_name())};
}

}  // namespace ordain::cli
