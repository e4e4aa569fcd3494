// `ordain live SCENARIO`: the same nodes as real processes.
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

void add_live_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
