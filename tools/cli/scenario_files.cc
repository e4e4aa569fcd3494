#include "tools/cli/scenario_files.h"

#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/requests.h"
#include "tools/files/read_file.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {

Scenario load_scenario_file(const std::string& path, const ScenarioRequest& request,
                            const std::vector<std::string>& inputs) {
  return api::load_request(builtin_registry(), path, request, inputs);
}

Warnings warnings_about(const Scenario& scenario, const std::vector<Problem>& problems) {
  if (problems.empty()) return {};
  return {{InputError(scenario.source, problems).what(), {}, true}};
}

std::string command_for_scenario(const std::string& word) {
  try {
    if (may_be_scenario_name(word) && find_named_scenario(builtin_registry(), word).found())
      return command_of("run") + shell_word(word);
    std::error_code error;  // reading a pipe might block
    if (!std::filesystem::is_regular_file(word, error)) return "";
    const Value tree = read_json(read_text_file(word, kMaxFileBytes), word);
    if (tree.find("protocol") == nullptr && tree.find("groups") == nullptr) return "";
    return command_of(tree.find("repro") != nullptr ? "replay" : "run") + shell_word(word);
  } catch (const InputError&) {
    return "";
  }
}

}  // namespace ordain::cli
