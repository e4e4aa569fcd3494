#include "tools/cli/page_file.h"

#include <cstdlib>
#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/platform/platform.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/read_file.h"

namespace ordain::cli {
namespace {

namespace fs = std::filesystem;

constexpr uint64_t kMostPageBytes = 20'000'000;
constexpr std::string_view kPageHead = "</head>";

}  // namespace

std::string page_folder(const std::string& option) {
  std::error_code error;
  const fs::path program = fs::path(platform::own_executable()).parent_path();
  const char* told = std::getenv("ORDAIN_PAGE");
  // The last two are for programs of other projects, which lie anywhere.
  for (const char* place : {told == nullptr ? "../page/site" : told, "../share/ordain/page",
                            "/usr/local/share/ordain/page", "/usr/share/ordain/page"}) {
    const fs::path path = (program / place).lexically_normal();
    if (fs::exists(path / "index.html", error)) return path.string();
  }
  throw InputError(option, Problem{"", "the explorer's page has not been built",
                                   "in the source tree, ./dev page builds it", ""});
}

std::string page_template(const std::string& option, const Scenario& scenario) {
  for (const ScenarioGroup& group : scenario.groups) {
    if (is_shipped(group.protocol)) continue;
    throw InputError(option,
                     Problem{"",
                             "a page that is one file does not know " + group.protocol +
                                 ", which is this program's own",
                             "a trace of another format, such as .perfetto.json",
                             "`serve` shows it on a page, as this program then simulates for it"});
  }
  self_contained_text(scenario.tree, option);  // refuses before the run starts
  return read_file(page_folder(option) + "/run.html", kMostPageBytes);
}

std::string page_of_run(std::string page, const Scenario& scenario, uint64_t seed) {
  std::string run;
  JsonWriter out(run);
  out.begin_object();
  out.key("scenarios");
  out.begin_array();
  out.begin_object();
  out.field("file", scenario.source);
  out.field("text", self_contained_text(scenario.tree, "--trace"));
  out.end_object();
  out.end_array();
  out.key("open");
  out.begin_object();
  out.field("scenario", scenario.source);
  out.field("seed", std::to_string(seed));
  out.end_object();
  out.end_object();
  for (size_t at = run.find('<'); at != run.npos; at = run.find('<', at)) {
    run.replace(at, 1, "\\u003c");  // or a scenario's text could end the element
  }
  const size_t head = page.find(kPageHead);
  page.insert(head == page.npos ? 0 : head,
              "<script type=\"application/json\" id=\"ordain-inside\">" + run + "</script>\n");
  return page;
}

}  // namespace ordain::cli
