// `ordain lab`: lists the labs, writes one for students, or packages one for Gradescope.
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

void add_lab_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
