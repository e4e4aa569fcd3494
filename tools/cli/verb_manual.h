// `ordain manual [--of SUBCOMMAND]` prints a man page, made from the same definitions as `--help`.
// Installing runs it (tools/setup/package/documents.cmake).
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

void add_manual_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
