// One parser for all numeric options. CLI11 alone reads 010 as eight and -1 as 2^64 - 1.
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

// Makes each integer option of each subcommand take the spellings of parse_count(), and no others.
void use_decimal_numbers(CLI::App& app);

}  // namespace ordain::cli
