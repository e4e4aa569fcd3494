#include "tools/cli/parse_error.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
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

// "--seed", "--help", ... as a person would type them.
std::vector<std::string> options_of(const CLI::App& verb) {
  std::vector<std::string> out;
  for (const CLI::Option* option : verb.get_options()) {
    for (const std::string& name : option->get_lnames()) out.push_back("--" + name);
  }
  return out;
}

const CLI::App* verb_named(const CLI::App& app, const std::string& name) {
  for (const CLI::App* verb : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (verb->get_name() == name) return verb;
  }
  return nullptr;
}

// Returns a sentence that names the subcommands with this option, or "" if there are none.
std::string owners_of_option(const CLI::App& app, const std::string& option) {
  std::vector<std::string> owners = verbs_of(app);
  std::erase_if(owners, [&](const std::string& name) {
    return verb_named(app, name)->get_option_no_throw(option) == nullptr;
  });
  return owners.empty() ? "" : option + " is an option of " + join(owners, ", ");
}

// Prefers another subcommand's option to a similar spelling, except for a plural or a prefix.
std::string option_advice(const CLI::App& app, const CLI::App& verb, const std::string& option) {
  if (option == "--json" && verb.get_option_no_throw("--format") != nullptr) {
    return "did you mean \"--format json\"?";
  }
  const std::vector<std::string> known = options_of(verb);
  const std::optional<std::string> similar = nearest(option, known);
  const bool is_prefix = similar && (similar->starts_with(option) || option.starts_with(*similar));
  const std::string owners = owners_of_option(app, option);
  return owners.empty() || is_prefix ? did_you_mean(option, known) : owners;
}

Problem unknown_verb(const CLI::App& app, const std::string& word) {
  const std::vector<std::string> verbs = verbs_of(app);
  if (word == "test" || word == "serve" || word == "live" || word == "lab" || word == "grade") {
    return {"", "this build has no subcommand \"" + word + "\"", "", kHowToGetWholeProgram};
  }
  const std::string owners = word == "report" ? owners_of_option(app, "--report") : "";
  return {"", "unknown subcommand \"" + word + "\"", "one of: " + join(verbs, ", "),
          owners.empty() ? did_you_mean(word, verbs) : owners};
}

// The first argument that looks like an option and is none of the verb's, or "".
std::string unknown_option(const CLI::App& verb, const std::vector<std::string>& arguments) {
  const std::vector<std::string> known = options_of(verb);
  for (const std::string& argument : arguments) {
    if (argument == "--") break;
    if (argument.rfind("--", 0) != 0) continue;
    const std::string name = argument.substr(0, argument.find('='));
    if (std::find(known.begin(), known.end(), name) == known.end()) return name;
  }
  return "";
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
  const std::string option = unknown_option(at, arguments);
  if (option == "--seed" && at.get_name() == "replay") {
    return Problem{"", "`replay` takes a saved run, which has its own seed", "",
                   "to replay a seed, use `" + command_of("run") + "SCENARIO --seed N`"}
        .text();
  }
  if (!option.empty() && at.get_name() == "test") {  // too many options to list
    const std::string similar = option_advice(app, at, option);
    return Problem{"", "unknown option \"" + option + "\"", similar,
                   "put the program's own options after --"}
        .text();
  }
  if (!option.empty()) {
    const std::vector<std::string> known = options_of(at);
    return Problem{"", "unknown option \"" + option + "\"", "one of: " + join(known, ", "),
                   option_advice(app, at, option)}
        .text();
  }
  const std::string help =
      verb != nullptr ? command_of(verb->get_name()) + "--help" : command_of("") + "--help";
  if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr && at.get_name() == "test" &&
      at.count("--bin") + at.count("--cluster") == 0) {
    return Problem{"", error.what(), "",
                   "name a Maelstrom node with --bin FILE, or real servers with --cluster FILE"}
        .text();
  }
  const std::string wanted = error.get_name() == "RequiredError" ? missing_argument(at) : "";
  return Problem{"", error.what(), wanted, "see " + help}.text();
}

}  // namespace ordain::cli
