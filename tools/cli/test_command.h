// `ordain test`: runs an unmodified Maelstrom node in virtual time, with Maelstrom's flags.
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

void add_test_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
