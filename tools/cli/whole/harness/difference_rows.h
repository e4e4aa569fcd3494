// The rows of a lone command's report that name a difference between Ordain and a real machine.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/scenario/scenario.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Returns the differences that can fail every run, and of which no refused call tells.
std::string silent_difference_rows(const Scenario& scenario, const Palette& palette);

// Returns "" unless a leak checker was turned off.
std::string leak_check_row(const std::map<std::string, uint64_t>& probes, const Palette& palette);

}  // namespace ordain::cli
