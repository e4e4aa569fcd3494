#include "tools/cli/page_file.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "protocols/builtin.h"
#include "protocols/runs_library.h"
#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/platform/platform.h"
#include "tools/explorer/recorder.h"
#include "tools/files/data_folder.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/read_file.h"

namespace ordain::cli {
namespace {

namespace fs = std::filesystem;

constexpr uint64_t kMostPageBytes = 20'000'000;
constexpr std::string_view kPageHead = "</head>";

// Escapes each '<', or text in the JSON could end the element.
std::string json_element(std::string_view id, std::string_view json) {
  std::string out = "<script type=\"application/json\" id=\"" + std::string(id) + "\">";
  for (const char c : json) c == '<' ? out += "\\u003c" : out += c;
  return out + "</script>\n";
}

void remove_simulator(std::string& page) {
  constexpr std::string_view kEnd = "</script>";
  const size_t begin = page.find(R"(<script type="application/octet-stream" id="ordain-core">)");
  const size_t end = page.find(kEnd, begin);
  if (end != page.npos) page.erase(begin, end + kEnd.size() - begin);
}

// Compares entries, not names: a custom protocol may have the name of a bundled one.
bool is_bundled_entry(const std::string& protocol, const Registry& registry) {
  const Protocol* bundled = builtin_registry().find(protocol);
  return is_shipped(protocol) && registry.find(protocol) == bundled && !bundled->runs_programs &&
         !runs_library(*bundled);
}

bool has_only_bundled(const Scenario& scenario, const Registry& registry) {
  return std::all_of(
      scenario.groups.begin(), scenario.groups.end(),
      [&](const ScenarioGroup& group) { return is_bundled_entry(group.protocol, registry); });
}

// A recording plays without its scenario, so it leaves out one whose inputs are too large.
std::string embedded_scenario(const Scenario& scenario, PageContent content) {
  try {
    return self_contained_text(scenario.tree, "--trace");
  } catch (const InputError&) {
    if (content == PageContent::simulator) throw;
    return "{}";
  }
}

}  // namespace

std::string page_folder(const std::string& option) {
  std::error_code error;
  const fs::path program = fs::path(platform::own_executable()).parent_path();
  const char* told = std::getenv("ORDAIN_PAGE");
  std::vector<std::string> places{told == nullptr ? "../page/site" : told, "../share/ordain/page"};
  if (const std::string& data = data_folder(); !data.empty()) {
    places.insert(places.end(), {data + "/page", data + "/page/site"});
  }
  places.insert(places.end(), {"/usr/local/share/ordain/page", "/usr/share/ordain/page"});
  for (const std::string& place : places) {
    const fs::path path = (program / place).lexically_normal();
    if (fs::exists(path / "index.html", error)) return path.string();
  }
  throw InputError(
      option, Problem{"", "the explorer has not been built", "run `./dev page` in the source tree",
                      "or set ORDAIN_PAGE to the folder with its index.html"});
}

PageContent page_content(const Scenario& scenario, const Registry& registry) {
  return has_only_bundled(scenario, registry) ? PageContent::simulator : PageContent::recording;
}

std::string page_template(const std::string& option, const Scenario& scenario,
                          PageContent content) {
  if (content == PageContent::simulator) {
    self_contained_text(scenario.tree, option);  // refuses before the run starts
  }
  return read_file(page_folder(option) + "/run.html", kMostPageBytes);
}

std::string page_of_run(std::string page, const Scenario& scenario, uint64_t seed,
                        const Registry& registry, PageContent content) {
  // After --set, the file no longer reproduces the run, so the page's command must not name it.
  const std::string file = has_value_from_option(scenario.tree) ? "" : scenario.source;
  std::string run;
  JsonWriter out(run);
  out.begin_object();
  out.key("scenarios");
  out.begin_array();
  out.begin_object();
  out.field("file", file);
  out.field("text", embedded_scenario(scenario, content));
  out.end_object();
  out.end_array();
  out.key("open");
  out.begin_object();
  out.field("scenario", file);
  out.field("seed", std::to_string(seed));
  out.end_object();
  out.end_object();
  std::string elements = json_element("ordain-inside", run);
  if (content == PageContent::recording) {
    remove_simulator(page);
    std::string recording = explorer::record_run(scenario, seed, registry);
    if (!has_only_bundled(scenario, registry)) recording.insert(1, "\"custom\":true,");
    elements += json_element("ordain-recording", recording);
  }
  const size_t head = page.find(kPageHead);
  page.insert(head == page.npos ? 0 : head, elements);
  return page;
}

}  // namespace ordain::cli
