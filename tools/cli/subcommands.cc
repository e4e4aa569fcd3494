#include "tools/cli/subcommands.h"

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/typed_number.h"
#include "tools/cli/help_format.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/shipped_paths.h"

namespace ordain::cli {
namespace {

const WholeProgram* whole_functions = nullptr;

// Rewrites a number as plain digits, since CLI11 reads 010 as eight and -1 as 2^64 - 1. Returns the
// error, or "".
std::string to_plain_digits(std::string& text) {
  const std::optional<uint64_t> count = parse_count(text);
  if (!count) return "expected a whole number from 0, such as 1000 or 1e3, got \"" + text + "\"";
  text = std::to_string(*count);
  return "";
}

void use_decimal_numbers(CLI::App& verb) {
  for (CLI::Option* option : verb.get_options()) {
    const std::string type = option->get_type_name();
    if (option->get_items_expected_max() > 0 &&
        (type.starts_with("UINT") || type.starts_with("INT")))
      option->transform(CLI::Validator(to_plain_digits, ""));
  }
}

// Pairs each option with its value. `verb` is null for an unknown subcommand.
ArgumentList split_arguments(const CLI::App* verb, const std::vector<std::string>& words) {
  ArgumentList out;
  for (size_t i = 1; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (verb == nullptr || !word.starts_with('-')) {
      out.push_back({"", word});
    } else if (awaits_value(*verb, word) != nullptr && i + 1 < words.size()) {
      out.push_back({word, words[++i]});
    } else {
      const NameAndValue option(word);
      out.push_back({option.name, option.value, option.value.has_value()});
    }
  }
  return out;
}

}  // namespace

void link_whole_program(const WholeProgram* whole) { whole_functions = whole; }

const WholeProgram& whole_program() {
  if (whole_functions != nullptr) return *whole_functions;
  throw InputError("ordain", Problem{"", "this build has no programs, labs or live recordings", "",
                                     kHowToGetWholeProgram});
}

Parser::Parser(const std::string& footer, const std::string& version) {
  // A subcommand inherits these.
  app.formatter(help_format());
  app.set_help_flag("-h,--help", "print this help; -h prints one screen");
  app.require_subcommand(1);
  app.footer(footer);
  app.set_version_flag("--version", version);
  add_run_verb(*this);
  if (whole_functions != nullptr) whole_functions->add_test(*this);
  for (const auto add_verb :
       {add_replay_verb, add_explore_verb, add_fuzz_verb, add_merge_verb, add_shrink_verb,
        add_list_verb, add_validate_verb, add_check_verb, add_new_verb})
    add_verb(*this);
  if (whole_functions != nullptr) whole_functions->add_labs_and_sockets(*this);
  add_complete_verb(*this);
  add_manual_verb(*this);
  for (const auto& [name, subcommand] : subcommands_)
    use_decimal_numbers(*app.get_subcommand(name));
}

CommandLine Parser::expand(std::vector<std::string> words) const {
  require_commas_in_faults(words);
  const CLI::App* verb = subcommand_named(app, words.front());
  if (verb != nullptr) words = with_program_arguments(*verb, words);
  CommandLine out{words.front(), split_arguments(verb, words)};
  if (verb != nullptr && out.subcommand != "complete")
    out.arguments = with_shipped_paths(out.arguments);
  return out;
}

const Command& Parser::parse(const CommandLine& line) {
  const std::vector<std::string> words = line.words();
  app.parse(std::vector<std::string>(words.rbegin(), words.rend()));  // CLI11 reads from the back
  Command& out = *chosen().command;
  out.line = line;
  for (const CLI::Option* option : app.get_subcommands().front()->get_options()) {
    if (option->count() > 0)
      out.given[(option->nonpositional() ? "--" : "") + option->get_single_name()] =
          option->results();
  }
  return out;
}

std::unique_ptr<Job> Parser::load(Printer& printer) const {
  const Command& command = *chosen().command;

  refuse_idle_options(command);
  return chosen().load(printer);
}

const CLI::App* subcommand_named(const CLI::App& app, const std::string& name) {
  const auto named =
      app.get_subcommands([&](const CLI::App* each) { return each->get_name() == name; });
  return named.empty() ? nullptr : named.front();
}

std::vector<const CLI::App*> listed_subcommands(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App* each) { return !each->get_group().empty(); });
}

}  // namespace ordain::cli
