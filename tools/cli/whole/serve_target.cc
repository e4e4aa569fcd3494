#include "tools/cli/whole/serve_target.h"

#include <ordain/load.h>

#include <cctype>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/explorer/server/public_files.h"
#include "tools/explorer/server/shelf.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::cli {
namespace {

namespace fs = std::filesystem;

std::string run_fragment(const std::string& file) {
  std::string out = "#/run?scenario=";
  for (const char letter : file) {
    const auto byte = static_cast<unsigned char>(letter);
    const bool plain =
        std::isalnum(byte) != 0 || std::string_view("/._-").find(letter) != std::string_view::npos;
    out += plain ? std::string(1, letter) : "%" + hex64(byte).substr(14);
  }
  return out + "&engine=" + std::string(kEngineVersion);
}

ServeTarget single_file_target(const Registry& registry, const std::string& path) {
  std::error_code error;
  if (!fs::exists(path, error) && !path.ends_with(".json")) {
    throw InputError(path, Problem{"", "there is no such folder or file", "", ""});
  }
  const std::string text = read_text_file(path, kMaxFileBytes);
  const std::string name = fs::canonical(path, error).filename();
  if (!explorer::is_scenario_file(name) || name.starts_with('.') ||
      !explorer::resembles_scenario(explorer::Shelf(path, &registry).completed(text, name))) {
    if (explorer::is_scenario_file(name)) read_json(text, path);  // reports a syntax error
    throw InputError(path, Problem{"", "the explorer cannot open this file by itself",
                                   "it must be a scenario or repro called NAME.json",
                                   "for a lesson, serve the folder that also has its scenarios"});
  }
  return {path, run_fragment(name)};
}

ServeTarget folder_target(const std::string& folder) {
  for (const std::string& results : {folder, folder + "/latest"}) {
    if (report::is_result_page(results + "/index.html")) return {folder, "", results};
  }
  return {folder};
}

// Returns the first lesson of the system `word`, or the lesson of that name, or "".
std::string lesson_called(const Registry& registry, const std::string& word) {
  const std::string protocol = protocol_called(registry, word);
  for (const BundledSystem& system : kBundledSystems) {
    for (const std::string& lesson : listed_words(system.lessons)) {
      if (protocol.empty() ? word == lesson : &system == system_called(registry, word))
        return lesson;
    }
  }
  return "";
}

}  // namespace

ServeTarget serve_target(const Registry& registry, const std::string& word, const Warn& warn) {
  std::error_code error;
  if (word.empty() && fs::is_directory("scenarios", error)) return {"scenarios"};
  if (word.empty() && scenarios_folder().empty()) {
    throw InputError("serve", Problem{"", "the bundled scenarios were not found", "",
                                      "name a folder of scenarios"});
  }
  if (word.empty()) return {scenarios_folder()};
  if (fs::is_directory(word, error)) return folder_target(word);
  if (!may_be_scenario_name(word)) return single_file_target(registry, shipped_file(word));
  const std::string bundled = bundled_folder(), lesson = lesson_called(registry, word);
  if (!bundled.empty() && !lesson.empty()) {
    return {bundled, "#/lesson?file=lessons/" + lesson + ".md"};
  }
  if (const Protocol* protocol = registry.find(protocol_called(registry, word));
      protocol != nullptr && !protocol->clients_are_programs && !all_actions(*protocol).empty()) {
    const Scenario playground =
        read_scenario(default_playground(protocol->name, registry), word, registry);
    return {keep_piped_scenario(playground), "#/play?system=" + protocol->name, "", true};
  }
  const NamedScenario named = find_named_scenario(registry, word);
  if (named.files.empty() || bundled.empty() || !named.files.front().starts_with(bundled + "/")) {
    ServeTarget out = single_file_target(
        registry, keep_piped_scenario(api::load(registry, word, {.warn = warn})));
    out.is_temporary = true;
    return out;
  }
  return {bundled, run_fragment(named.files.front().substr(bundled.size() + 1))};
}

}  // namespace ordain::cli
