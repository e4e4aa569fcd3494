// `ordain test`: runs an unmodified Maelstrom node or server in virtual time.
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

void add_test_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
