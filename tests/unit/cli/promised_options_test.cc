// Compares the parser's subcommands and options with tests/promises/lists/options.txt. Only the
// parser knows the hidden ones.
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>

#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/cli/whole/entry.h"

namespace ordain::cli {
namespace {

// Returns a line for the command, for each spelling of an option, and for each positional argument.
std::string option_lines(const CLI::App& app, const std::string& command) {
  std::string out = command + "\n";
  std::string arguments = command;
  for (const CLI::Option* option : app.get_options()) {
    const char* end = option->get_items_expected_max() > 0 ? " VALUE\n" : "\n";
    for (const std::string& name : option->get_lnames()) out += command + " --" + name + end;
    for (const std::string& name : option->get_snames()) out += command + " -" + name + end;
    if (!option->get_positional()) continue;
    arguments += " ARGUMENT";
    out += arguments + "\n";
    if (option->get_items_expected_max() > 1) out += arguments + "...\n";
  }
  for (const CLI::App* subcommand : app.get_subcommands({})) {
    out += option_lines(*subcommand, command + " " + subcommand->get_name());
  }
  return out;
}

TEST(Promises, OptionsAreListed) {
  link_whole_program(&kWholeProgramFunctions);
  const Parser parser;
  const test::TemporaryFolder folder;
  const test::Finished compared = test::run_process(
      {test::source_dir() + "/tests/promises/promises_test.py", "options", test::ordain_program(),
       folder.file("options", option_lines(parser.app, "ordain"))});
  EXPECT_EQ(compared.status, 0) << compared.out << compared.err;
}

}  // namespace
}  // namespace ordain::cli
