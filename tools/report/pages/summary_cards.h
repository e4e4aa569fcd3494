// The parts of a run's page that need no record of its events. Each returns HTML, or "".
#pragma once

#include <string>

#include "tools/report/pages/run_page.h"

namespace ordain::report {

inline constexpr size_t kLongestHeadline = 240, kLongestCardLine = 400;

std::string page_heading(const RunPage& page);
std::string mutants_html(const RunPage& page);
std::string settings_card(const RunPage& page);
std::string summary_card(const RunPage& page);
std::string stack_cards(const RunPage& page);

}  // namespace ordain::report
