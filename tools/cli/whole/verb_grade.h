// `ordain grade`: marks a submission to a lab.
#pragma once

#include <CLI/CLI.hpp>

namespace ordain::cli {

void add_grade_verb(CLI::App& app, int& status);

}  // namespace ordain::cli
