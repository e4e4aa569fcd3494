// The section of a report that helps to find a mistake in a cluster's set-up.
#pragma once

#include <string>

#include "tools/cli/terminal.h"
#include "tools/programs/setup_findings.h"

namespace ordain::cli {

std::string setup_section(const programs::SetupFindings& setup, const Palette& palette);

}  // namespace ordain::cli
