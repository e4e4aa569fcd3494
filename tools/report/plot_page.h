// The frame of a page with plots. It contains Chart.js and plots.js, so it needs no network.
#pragma once

#include <ordain/control.h>

#include <string>
#include <vector>

namespace ordain::report {

using Rows = std::vector<std::vector<std::string>>;  // the first row is the heading

// Returns the text of Chart.js: from $ORDAIN_CHART_JS, the package or the system. Throws
// InputError if there is none, so call it before the work starts.
std::string read_chart_library();

struct PlotPage {
  std::string title;
  api::Status status{};
  std::string summary;             // follows PASSED or FAILED
  std::vector<std::string> notes;  // a paragraph each
  Rows table;
  std::string data;  // the JSON object that plots.js draws
};

std::string tone_of(api::Status status);  // the CSS class of its colour

// Returns only the table and the plots, as a part of another page. Without a library, the table.
std::string plots_html(const PlotPage& page, const std::string& chart_library);
std::string plot_page_html(const PlotPage& page, const std::string& chart_library);

// plots.js and the licence of Chart.js. tools/cmake/embedded.cmake defines them.
const char* plots_script();
const char* chart_licence();

}  // namespace ordain::report
