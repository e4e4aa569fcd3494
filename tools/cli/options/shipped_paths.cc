#include "tools/cli/options/shipped_paths.h"

#include <glob.h>

#include <filesystem>
#include <string_view>

#include "tools/cli/scenario_files.h"

namespace ordain::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kShippedScenarios = "scenarios/";
constexpr std::string_view kShippedExamples = "tools/examples/";
constexpr std::string_view kWildcards = "*?[\\";

// Returns the sorted paths below `root` that match, relative to it. Folders end with a slash.
std::vector<std::string> shipped_matches(const std::string& root, const std::string& pattern) {
  std::string escaped;
  for (const char letter : root) {
    if (kWildcards.find(letter) != std::string_view::npos) escaped += '\\';
    escaped += letter;
  }
  std::vector<std::string> out;
  glob_t found{};
  if (::glob((escaped + pattern).c_str(), GLOB_MARK, nullptr, &found) == 0) {
    for (size_t i = 0; i < found.gl_pathc; ++i) out.emplace_back(found.gl_pathv[i] + root.size());
  }
  ::globfree(&found);
  return out;
}

// A path into a folder that the user has is the user's, even if it matches nothing there: checking
// shipped files instead would hide a mistake.
bool may_name_shipped_files(const std::string& word) {
  if (!word.starts_with(kShippedScenarios) && !word.starts_with(kShippedExamples) &&
      !word.starts_with("tests/")) {
    return false;
  }
  const std::string fixed = word.substr(0, word.find_first_of(kWildcards));
  std::error_code error;
  return !fs::exists(fs::path(fixed).parent_path(), error);
}

std::vector<std::string> shipped_arguments(const std::string& word) {
  const std::string root = may_name_shipped_files(word) ? shipped_root() : "";
  if (root.empty()) return {word};
  std::vector<std::string> out = shipped_matches(root, word);
  if (out.empty()) return {word};
  for (std::string& path : out) {
    // Scenarios keep their short names, so reports do not depend on where Ordain is installed.
    // load_scenario_file() finds them.
    if (!path.starts_with(kShippedScenarios) || !path.ends_with(".json")) path.insert(0, root);
  }
  return out;
}

std::string shipped_or_own(const std::string& path) {
  const std::string root = may_name_shipped_files(path) ? shipped_root() : "";
  return root.empty() || shipped_matches(root, path).empty() ? path : root + path;
}

// The values of other options stay as they are, because they may name outputs.
std::string with_shipped_value(const std::string& option, const std::string& value) {
  if (option == "--input") {  // NAME=PATH
    const size_t start = value.find('=') + 1;
    return value.substr(0, start) + shipped_or_own(value.substr(start));
  }
  const bool names_program = option == "--bin" || option == "--arg" || option == "--cluster";
  return names_program && value.starts_with(kShippedExamples) ? shipped_or_own(value) : value;
}

}  // namespace

std::string shipped_root() {
  const std::string folder = scenarios_folder();
  return folder.substr(0, folder.rfind('/') + 1);
}

const CLI::Option* awaits_value(const CLI::App& verb, const std::string& word) {
  for (const CLI::Option* option : verb.get_options()) {
    if (word.starts_with('-') && option->check_name(word) && option->get_items_expected_max() > 0) {
      return option;
    }
  }
  return nullptr;
}

ArgumentList with_shipped_paths(const ArgumentList& arguments) {
  ArgumentList out;
  for (Argument each : arguments) {
    if (each.option.empty()) {
      for (const std::string& path : shipped_arguments(*each.value)) out.push_back({"", path});
      continue;
    }
    if (each.value) each.value = with_shipped_value(each.option, *each.value);
    out.push_back(std::move(each));
  }
  return out;
}

std::vector<std::string> shipped_completions(const std::string& begun) {
  const std::string root = shipped_root();
  std::error_code error;
  if (root.empty() || fs::exists(kShippedScenarios, error)) return {};
  if (!begun.starts_with(kShippedScenarios)) {
    if (!kShippedScenarios.starts_with(begun)) return {};
    return {std::string(kShippedScenarios)};
  }
  std::vector<std::string> out;
  for (const std::string& path : shipped_matches(root, begun + "*")) {
    const bool scenario = path.ends_with(".json") && !path.ends_with(".schema.json");
    if (scenario || path.ends_with('/')) out.push_back(path);
  }
  return out.size() == 1 && out.front().ends_with('/') ? shipped_completions(out.front()) : out;
}

}  // namespace ordain::cli
