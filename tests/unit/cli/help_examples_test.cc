#include "tools/cli/options/help_examples.h"

#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <sstream>

#include "sim/scenario/systems.h"
#include "tools/cli/whole/entry.h"

namespace ordain::cli {
namespace {

void parse_example(const std::string& command) {
  Parser parser;
  parser.parse(parser.expand(listed_words(command.c_str())));
}

TEST(HelpExamples, EachSubcommandHasAFewThatParse) {
  link_whole_program(&kWholeProgramFunctions);
  Parser parser;
  CLI::App& app = parser.app;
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
      EXPECT_NO_THROW(parse_example(line.substr(0, line.find("  ")))) << line;
      ++examples;
    }
    EXPECT_GE(examples, 2);
    EXPECT_LE(examples, 10);
  }
}

}  // namespace
}  // namespace ordain::cli
