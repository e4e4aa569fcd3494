// A campaign's report as one HTML page.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"

namespace ordain::cli {

std::string fuzz_page(const FuzzReport& campaign);

}  // namespace ordain::cli
