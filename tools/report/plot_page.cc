#include "tools/report/plot_page.h"

#include <unistd.h>

#include <cstdlib>

#include "sim/base/strings.h"
#include "sim/platform/platform.h"
#include "tools/files/data_folder.h"
#include "tools/files/read_file.h"
#include "tools/report/html_page.h"

namespace ordain::report {
namespace {

constexpr uint64_t kMostChartLibraryBytes = 5'000'000;

constexpr const char* kPlotStyle = R"(<style>
.plot{position:relative;height:260px}.plot canvas{position:absolute}
.grid{display:grid;gap:0 32px;grid-template-columns:repeat(auto-fill,minmax(min(360px,100%),1fr))}
.table{overflow-x:auto;margin-top:20px}table{border-collapse:collapse}
th,td{padding:5px 0 5px 22px;text-align:right;border-bottom:1px solid var(--line)}
td{white-space:nowrap}th{font-weight:600;vertical-align:bottom}
th:first-child,td:first-child{padding-left:0;text-align:left}
pre{white-space:pre-wrap;font-size:12px;margin-top:8px}
</style>
)";

std::string table_html(const Rows& rows) {
  if (rows.empty()) return "";
  std::string out = "<div class=\"table\" tabindex=\"0\"><table>\n";
  for (const std::vector<std::string>& row : rows) {
    const std::string tag = &row == &rows.front() ? "th>" : "td>";
    out += "<tr>";
    for (const std::string& cell : row) out += "<" + tag + html(cell) + "</" + tag;
    out += "</tr>\n";
  }
  return out + "</table></div>\n";
}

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

std::string tone_of(api::Status status) {
  const bool failed = status == api::Status::failed || status == api::Status::nondeterministic;
  return status == api::Status::passed ? "good" : failed ? "bad" : "unsure";
}

std::string plots_html(const PlotPage& page, const std::string& chart_library) {
  std::string body = kPlotStyle + table_html(page.table);
  if (chart_library.empty()) return body;
  body +=
      "<div id=\"plots\"><noscript>The plots need JavaScript.</noscript></div>\n"
      "<details><summary>Licence of the plotting library</summary><pre>" +
      html(chart_licence()) + "</pre></details>\n";
  body += "<script type=\"application/json\" id=\"ordain-plots\">" +
          replace_all(page.data, "<", "\\u003c") + "</script>\n<script>\n" + chart_library +
          "\n</script>\n<script type=\"module\">\n" + plots_script() + "</script>\n";
  return body;
}

std::string plot_page_html(const PlotPage& page, const std::string& chart_library) {
  std::string body = "<h1><span class=\"" + tone_of(page.status) + "\">" +
                     html(api::name_of(page.status)) + "</span>: " + html(page.summary) + "</h1>\n";
  for (const std::string& note : page.notes) body += "<p class=\"why\">" + html(note) + "</p>\n";
  return html_page(page.title, body + plots_html(page, chart_library));
}

}  // namespace ordain::report
