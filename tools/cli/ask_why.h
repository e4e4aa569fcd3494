// `--why` of a run that has failed.
#pragma once

#include <CLI/CLI.hpp>

#include "sim/explore/cause/told_why.h"
#include "sim/scenario/value.h"
#include "tools/api/run_steps.h"

namespace ordain::cli {

void add_why_option(CLI::App& verb, bool& why);

// requires that the run violates something. Throws Interrupted.
ToldWhy ask_why(const RunSpec& spec, uint64_t seed, bool quiet);

using api::cause_value;

// Extends the command of the run so that it passes. Returns "" unless ToldWhy::in_counterexample.
std::string without_command(const ToldWhy& why, const std::string& command);

}  // namespace ordain::cli
