#include "tools/cli/parse_error.h"

#include <filesystem>
#include <span>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/systems.h"
#include "tools/api/catalogue.h"
#include "tools/api/system_catalogue.h"
#include "tools/cli/options/command_trial.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/options/option_advice.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/typed_command.h"
#include "tools/files/variables.h"

namespace ordain::cli {
namespace {

std::vector<std::string> verbs_of(const CLI::App& app) {
  std::vector<std::string> out;
  for (const CLI::App* verb : listed_subcommands(app)) out.push_back(verb->get_name());
  return out;
}

// Returns a question with the command that has `start` before the arguments, if it works, or "".
std::string offer_command(std::vector<std::string> start, std::span<const std::string> arguments) {
  start.insert(start.end(), arguments.begin(), arguments.end());
  if (try_command(start)) return "";
  for (std::string& word : start) {
    if (!word.starts_with('-')) word = shell_word(word);
  }
  return "did you mean `" + command_of("") + join(start, " ") + "`?";
}

bool is_list_name(const std::string& word) {
  return is_listed(word, api::catalogue_names()) || is_listed(word, api::system_sections()) ||
         is_listed(word, {"systems", "bugs"});
}

bool can_be_listed(const std::string& word) {
  return is_list_name(word) || !api::entries_called(builtin_registry(), word).items.empty();
}

std::string offer_list(std::span<const std::string> words) {
  const bool needs_system = words.size() == 1 && is_listed(words[0], api::system_sections()) &&
                            !is_listed(words[0], api::catalogue_names());
  return needs_system ? offer_command({"list", "raft"}, words) : offer_command({"list"}, words);
}

std::string unknown_verb(const CLI::App& app, const std::vector<std::string>& arguments) {
  const std::string& word = arguments.front();
  const auto rest = std::span(arguments).subspan(1);
  const std::vector<std::string> verbs = verbs_of(app);
  if (word == "test" || word == "serve" || word == "live" || word == "lab" || word == "grade") {
    return Problem{"", "this build has no subcommand \"" + word + "\"", "", kHowToGetWholeProgram}
        .text();
  }
  std::string advice;
  if (!command_for_scenario(word).empty()) {
    advice = rest.empty() ? "did you mean `" + command_for_scenario(word) + "`?"
                          : offer_command({"run"}, arguments);
  } else if (is_list_name(word)) {
    advice = offer_list(arguments);
  } else {
    advice = offer_command({"--" + word}, {});
  }
  for (const std::string& verb : likely_spellings(word, verbs)) {
    if (advice.empty() && (rest.empty() || !offer_command({verb}, rest).empty()))
      advice = "did you mean \"" + verb + "\"?";
  }
  if (advice.empty() && arguments.size() <= 2 && can_be_listed(arguments.back()))
    advice = offer_list(std::span(arguments).last(1));
  const std::string message = "unknown subcommand \"" + word + "\"";
  for (const std::string& verb : verbs) {
    const std::string example = example_with(verb, " --" + word + " ");
    if (advice.empty() && !example.empty()) advice = "it is an option, as in `" + example + "`";
  }
  if (!advice.empty()) return Problem{"", message, "", advice}.text();
  return Problem{"", message, "one of: " + join(verbs, ", "), ""}.text() + "\n\n" +
         command_guide("") + "\n`" + command_of("") + "list` lists the systems.";
}

// Returns the description of the first required positional argument that is missing, or "".
std::string missing_argument(const CLI::App& verb) {
  for (const CLI::Option* option : verb.get_options()) {
    if (option->get_positional() && option->get_required() && option->count() == 0) {
      return option->get_description();
    }
  }
  return "";
}

// Returns the word at which a command without "--" seems to begin, after known options, or "".
std::string program_without_dashes(const CLI::App& verb, const std::vector<std::string>& words) {
  if (verb.get_name() != "test" || verb.count("--bin") + verb.count("--cluster") > 0 ||
      is_listed("--", words) || is_listed("--arg", words))
    return "";
  for (size_t i = 1; i < words.size(); ++i) {
    if (!words[i].starts_with('-')) return command_for_scenario(words[i]).empty() ? words[i] : "";
    if (verb.get_option_no_throw(NameAndValue(words[i]).name) == nullptr) break;
    if (awaits_value(verb, words[i]) != nullptr) ++i;
  }
  return "";
}

}  // namespace

std::string explain(const CLI::App& app, const CLI::ParseError& error,
                    const std::vector<std::string>& arguments) {
  if (arguments.empty()) {
    return Problem{"", "no subcommand given", "one of: " + join(verbs_of(app), ", "),
                   "see ordain --help"}
        .text();
  }
  const CLI::App* verb = subcommand_named(app, arguments.front());
  if (verb == nullptr && arguments.front().rfind('-', 0) != 0) {
    return unknown_verb(app, arguments);
  }
  const CLI::App& at = verb != nullptr ? *verb : app;
  if (at.get_name() == "replay" &&
      (is_listed("--seed", arguments) ||
       (arguments.size() > 1 && system_called(builtin_registry(), arguments[1]) != nullptr &&
        !std::filesystem::exists(arguments[1])))) {
    return Problem{"", "`replay` takes a saved run, which has its own seed", "",
                   "to replay a seed, use `" + command_of("run") + "SCENARIO --seed N`"}
        .text();
  }
  const std::string help =
      verb != nullptr ? command_of(verb->get_name()) + "--help" : command_of("") + "--help";
  if (const auto [problems, guide] = unknown_options(app, at, arguments); !problems.empty()) {
    if (const std::string program = program_without_dashes(at, arguments); !program.empty()) {
      const std::string shown = without_values({program}).front();
      return Problem{"", "unexpected word " + to_json(shortened(shown, 100)), "",
                     "put -- before a test command, or --bin before a Maelstrom node"}
          .text();
    }
    return InputError("", problems).what() + (guide.empty() ? "" : "\n\n" + guide);
  }
  if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr && at.get_name() == "test" &&
      at.count("--bin") + at.count("--cluster") == 0) {
    std::string message = error.what();
    for (const std::string& word : at.remaining()) {
      if (const std::string shown = without_values({word}).front(); shown != word)
        message = replace_all(message, word, shown);
      if (const std::string command = command_for_scenario(word); !command.empty()) {
        return Problem{"", "`test` takes a program, but " + word + " is a scenario", "",
                       "did you mean `" + command + "`?"}
            .text();
      }
    }
    return Problem{"", message, "", kHowToNameTestedProgram}.text();
  }
  if (const CLI::Option* last = awaits_value(at, arguments.back());
      last != nullptr && last->count() == 0) {
    return Problem{"", arguments.back() + " needs a value: " + last->get_option_text(),
                   last->get_description(), ""}
        .text();
  }
  const std::string wanted = error.get_name() == "RequiredError" ? missing_argument(at) : "";
  const bool has_wrong_form = is_listed(error.get_name(), {"RequiredError", "RequiresError"}) ||
                              dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr;
  if (!has_wrong_form) return Problem{"", error.what(), wanted, "see " + help}.text();
  return Problem{"", error.what(), wanted, ""}.text() + "\n\n" + command_guide(at.get_name());
}

}  // namespace ordain::cli
