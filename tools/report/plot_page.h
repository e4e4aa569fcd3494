// The frame of a page with plots. It contains Chart.js and plots.js, so it needs no network.
#pragma once

#include <ordain/control.h>

#include <string>
#include <vector>

#include "tools/report/document.h"

namespace ordain::report {

// Returns the text of Chart.js: from $ORDAIN_CHART_JS, the package or the system. Throws
// InputError if there is none, so call it before the work starts.
std::string read_chart_library();

struct Plots {
  std::string data{};  // the JSON object that plots.js draws
  std::string caption{};
  Cells table{};
};

// Returns only the table and the plots, as a part of another page. Without a library, the table.
std::string plots_html(const Plots& plots, const std::string& chart_library);
std::string plot_page_html(const std::string& title, const Document& document, const Plots& plots,
                           const std::string& chart_library);

// plots.js and the licence of Chart.js. tools/cmake/embedded.cmake defines them.
const char* plots_script();
const char* chart_licence();

}  // namespace ordain::report
