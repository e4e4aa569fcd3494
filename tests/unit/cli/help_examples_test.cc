#include "tools/cli/options/help_examples.h"

#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <sstream>

#include "sim/scenario/systems.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/whole/entry.h"

namespace ordain::cli {
namespace {

// Throws CLI::Success if the command parses, instead of running it.
void parse_example(const std::string& command) {
  CLI::App app;
  int status = 0;
  add_subcommands(app, status, &kWholeProgramFunctions);
  app.parse_complete_callback([] { throw CLI::Success(); });
  const std::vector<std::string> words = with_program_arguments(app, listed_words(command.c_str()));
  app.parse(std::vector<std::string>(words.rbegin(), words.rend()));
}

TEST(HelpExamples, EachSubcommandHasAFewThatParse) {
  CLI::App app("", "ordain");
  int status = 0;
  add_subcommands(app, status, &kWholeProgramFunctions);
  std::vector<CLI::App*> subjects = app.get_subcommands({});
  subjects.push_back(&app);
  for (const CLI::App* subject : subjects) {
    if (subject->get_group().empty()) continue;
    SCOPED_TRACE(subject->get_name());
    EXPECT_EQ(subject->get_footer().find("Examples:"), std::string::npos);
    std::istringstream lines(help_examples(subject->get_name()));
    int examples = 0;
    for (std::string line; std::getline(lines, line);) {
      if (!line.starts_with("  ")) continue;
      line.erase(0, line.find(' ', line.find("ordain ")) + 1);
      EXPECT_THROW(parse_example(line.substr(0, line.find("  "))), CLI::Success) << line;
      ++examples;
    }
    EXPECT_GE(examples, 2);
    EXPECT_LE(examples, 10);
  }
}

}  // namespace
}  // namespace ordain::cli
