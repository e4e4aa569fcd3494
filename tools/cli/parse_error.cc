#include "tools/cli/parse_error.h"

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/systems.h"
#include "tools/api/catalogue.h"
#include "tools/api/system_catalogue.h"
#include "tools/cli/option_advice.h"
#include "tools/cli/program_options.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

std::vector<std::string> verbs_of(const CLI::App& app) {
  std::vector<std::string> out;
  for (const CLI::App* verb : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (!verb->get_group().empty()) out.push_back(verb->get_name());  // not what is for shells
  }
  return out;
}

const CLI::App* verb_named(const CLI::App& app, const std::string& name) {
  for (const CLI::App* verb : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (verb->get_name() == name) return verb;
  }
  return nullptr;
}

Problem unknown_verb(const CLI::App& app, const std::string& word) {
  const std::vector<std::string> verbs = verbs_of(app);
  if (word == "test" || word == "serve" || word == "live" || word == "lab" || word == "grade") {
    return {"", "this build has no subcommand \"" + word + "\"", "", kHowToGetWholeProgram};
  }
  std::string command;
  if (is_listed(word, api::catalogue_names()) || is_listed(word, {"systems", "bugs"})) {
    command = command_of("list") + word;
  } else if (is_listed(word, api::system_sections())) {
    command = command_of("list") + "raft " + word;
  } else if (!protocol_called(bound_registry(), word).empty()) {
    command = command_of("run") + shell_word(word);
  } else if (word == "story") {
    command = command_of("new") + "story.json --story";
  } else {
    command = command_for_scenario(word);
  }
  if (!command.empty())
    return {"", "unknown subcommand \"" + word + "\"", "", "did you mean `" + command + "`?"};
  const std::string owners = word == "report" ? owners_of_option(app, "--report") : "";
  return {"", "unknown subcommand \"" + word + "\"", "one of: " + join(verbs, ", "),
          owners.empty() ? did_you_mean(word, verbs) : owners};
}

// Returns the index of the first unknown long option, or the number of arguments.
size_t unknown_option(const CLI::App& verb, const std::vector<std::string>& arguments) {
  const std::vector<std::string> known = options_of(verb);
  for (size_t i = 0; i < arguments.size() && arguments[i] != "--"; ++i) {
    if (arguments[i].starts_with("--") && !is_listed(NameAndValue(arguments[i]).name, known))
      return i;
  }
  return arguments.size();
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

}  // namespace

std::string explain(const CLI::App& app, const CLI::ParseError& error,
                    const std::vector<std::string>& arguments) {
  if (arguments.empty()) {
    return Problem{"", "no subcommand given", "one of: " + join(verbs_of(app), ", "),
                   "see ordain --help"}
        .text();
  }
  const CLI::App* verb = verb_named(app, arguments.front());
  if (verb == nullptr && arguments.front().rfind('-', 0) != 0) {
    return unknown_verb(app, arguments.front()).text();
  }
  const CLI::App& at = verb != nullptr ? *verb : app;
  const size_t index = unknown_option(at, arguments);
  const std::string option = index < arguments.size() ? NameAndValue(arguments[index]).name : "";
  if (option == "--seed" && at.get_name() == "replay") {
    return Problem{"", "`replay` takes a saved run, which has its own seed", "",
                   "to replay a seed, use `" + command_of("run") + "SCENARIO --seed N`"}
        .text();
  }
  const std::string help =
      verb != nullptr ? command_of(verb->get_name()) + "--help" : command_of("") + "--help";
  if (!option.empty()) {
    const std::string advice = option_advice(app, at, arguments, index);
    return Problem{"", "unknown option \"" + option + "\"", advice.empty() ? "see " + help : advice,
                   at.get_name() == "test" ? "put the program's own options after --" : ""}
        .text();
  }
  if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr && at.get_name() == "test" &&
      at.count("--bin") + at.count("--cluster") == 0) {
    for (const std::string& word : at.remaining()) {
      if (const std::string command = command_for_scenario(word); !command.empty()) {
        return Problem{"", "`test` takes a program, but " + word + " is a scenario", "",
                       "did you mean `" + command + "`?"}
            .text();
      }
    }
    return Problem{"", error.what(), "",
                   "name a Maelstrom node with --bin FILE, or real servers with --cluster FILE"}
        .text();
  }
  const std::string wanted = error.get_name() == "RequiredError" ? missing_argument(at) : "";
  return Problem{"", error.what(), wanted, "see " + help}.text();
}

}  // namespace ordain::cli
