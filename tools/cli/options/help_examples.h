// The examples and options with which each help text begins.
#pragma once

#include <string>
#include <vector>

namespace ordain::cli {

// Returns the examples of a subcommand, or of "ordain" itself, under a heading; "" if it has none.
// A comment follows its command after at least two blanks.
std::string help_examples(const std::string& subcommand);

// Returns two lines: an example of the subcommand, with the text if possible, and its help.
std::string command_guide(const std::string& subcommand, const std::string& text = "");

// Adds valid input to the lines of an error. On a terminal the error comes last, to stay in view.
std::string with_guide(const std::string& errors, const std::string& guide);

// Returns the options that a subcommand's help lists first.
std::vector<std::string> common_options(const std::string& subcommand);

}  // namespace ordain::cli
