// The examples and options with which each help text begins.
#pragma once

#include <string>
#include <vector>

namespace ordain::cli {

// Returns the examples of a subcommand, or of "ordain" itself, under a heading; "" if it has none.
// A comment follows its command after at least two blanks.
std::string help_examples(const std::string& subcommand);

// Returns the command of the subcommand's first example that has an option.
std::string example_with_option(const std::string& subcommand);

// Returns the options that a subcommand's help lists first.
std::vector<std::string> common_options(const std::string& subcommand);

}  // namespace ordain::cli
