#include "tools/cli/scenario_files.h"

#include <filesystem>

#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/api/requests.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/terminal.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_names.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {

Scenario load_scenario_file(const std::string& path, const ScenarioRequest& request,
                            const std::vector<std::string>& inputs) {
  return api::load_request(bound_registry(), path, request, inputs);
}

void warn(const Scenario& scenario, const std::vector<Problem>& problems) {
  if (problems.empty()) return;
  write_lines(stderr, "warning", InputError(scenario.source, problems).what());
}

std::string command_for_scenario(const std::string& word) {
  try {
    if (may_be_scenario_name(word) && find_named_scenario(bound_registry(), word).found())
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
