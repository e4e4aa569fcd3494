#include "tools/report/plot_page.h"

#include <unistd.h>

#include <cstdlib>

#include "sim/base/strings.h"
#include "sim/platform/platform.h"
#include "tools/files/data_folder.h"
#include "tools/files/read_file.h"
#include "tools/report/document_html.h"
#include "tools/report/html_page.h"
#include "tools/report/pages/page_parts.h"

namespace ordain::report {
namespace {

constexpr uint64_t kMostChartLibraryBytes = 5'000'000;

constexpr const char* kPlotStyle = R"(<style>
.plot{position:relative;height:260px}.plot canvas{position:absolute}
.grid{display:grid;gap:0 32px;grid-template-columns:repeat(auto-fill,minmax(min(360px,100%),1fr))}
pre{white-space:pre-wrap;font-size:12px;margin-top:8px}
</style>
)";

}  // namespace

std::string read_chart_library() {
  const std::string advice =
      "install the package libjs-chart.js, or set ORDAIN_CHART_JS to the UMD file of Chart.js 3 "
      "or 4";
  const char* given = std::getenv("ORDAIN_CHART_JS");
  const std::string program = platform::own_executable();
  const std::string up = program.substr(0, program.rfind('/') + 1) + "../";
  std::vector<std::string> places{
      up + "share/ordain/chart.min.js", up + "deps/usr/share/javascript/chart.js/chart.min.js",
      "/usr/local/share/ordain/chart.min.js", "/usr/share/ordain/chart.min.js",
      "/usr/share/javascript/chart.js/chart.min.js"};
  if (const std::string& data = data_folder(); !data.empty()) {
    places.insert(places.begin(), {data + "/chart.min.js",
                                   data + "/deps/usr/share/javascript/chart.js/chart.min.js"});
  }
  if (given != nullptr && *given != '\0') places = {given};
  for (const std::string& path : places) {
    if (access(path.c_str(), R_OK) != 0) continue;
    const std::string text = read_file(path, kMostChartLibraryBytes);
    if (text.find("Chart.js v3.") != std::string::npos ||
        text.find("Chart.js v4.") != std::string::npos) {
      return replace_all(replace_all(text, "</script", "<\\/script"), "<!--", "\\x3c!--");
    }
  }
  const std::string where = places.size() == 1 ? " at " + places[0] : "";
  throw InputError("--report",
                   Problem{"", "the plotting library Chart.js was not found" + where, "", advice});
}

std::string plots_html(const Plots& plots, const std::string& chart_library) {
  std::string body = kPlotStyle + blocks_html(Paragraph{plots.caption} + Table{plots.table});
  if (chart_library.empty()) return body;
  body +=
      "<div id=\"plots\"><noscript>The plots need JavaScript.</noscript></div>\n"
      "<details><summary>Licence of the plotting library</summary><pre>" +
      html(chart_licence()) + "</pre></details>\n";
  body += "<script type=\"application/json\" id=\"ordain-plots\">" +
          replace_all(plots.data, "<", "\\u003c") + "</script>\n<script>\n" + chart_library +
          "\n</script>\n<script type=\"module\">\n" + plots_script() + "</script>\n";
  return body;
}

std::string plot_page_html(const std::string& title, const Document& document, const Plots& plots,
                           const std::string& chart_library) {
  return result_page(title, heading_html(document) + blocks_html(document.blocks) +
                                plots_html(plots, chart_library));
}

}  // namespace ordain::report
