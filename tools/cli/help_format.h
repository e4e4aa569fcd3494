// `--help` in lines that fit the terminal.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>

namespace ordain::cli {

std::shared_ptr<CLI::FormatterBase> help_format();

// Returns the one screen that -h prints for the program or for a subcommand.
std::string short_help(const CLI::App& app);

}  // namespace ordain::cli
