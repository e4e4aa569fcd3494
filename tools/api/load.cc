#include <ordain/load.h>

#include "sim/base/text.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/prepare_groups.h"
#include "tools/api/requests.h"
#include "tools/files/given_inputs.h"
#include "tools/files/path_claims.h"
#include "tools/files/typed_command.h"

namespace ordain::api {
namespace {

Scenario finish_loading(const Registry& registry, Scenario scenario, const GivenInputs& inputs) {
  inputs.check_all_used();
  prepare_groups(scenario, registry);
  return scenario;
}

}  // namespace

Scenario load(const Registry& registry, const std::string& path, const LoadOptions& options) {
  return load_request(registry, path, {parse_settings(options.settings)}, options.inputs);
}

Scenario load_request(const Registry& registry, const std::string& path,
                      const ScenarioRequest& request, const std::vector<std::string>& inputs) {
  const PathClaimScope claims;
  GivenInputs given(registry, inputs);
  return finish_loading(registry, given.load_file(path, request), given);
}

std::vector<std::string> request_arguments(const ScenarioRequest& request) {
  std::vector<std::string> out;
  for (const std::string& mutant : request.mutants) out.insert(out.end(), {"--mutant", mutant});
  if (!request.faults.empty())
    out.insert(out.end(), {flag_of(request.fault_option), join(request.faults, ",")});
  for (const TreeSetting& setting : request.settings)
    out.insert(out.end(), {setting.option == "--sweep" ? "--set" : setting.option, setting.text()});
  return out;
}

std::string request_words(const ScenarioRequest& request) {
  std::string out;
  const std::vector<std::string> words = request_arguments(request);
  for (size_t i = 0; i < words.size(); i += 2)
    out += " " + words[i] + " " + shell_word(words[i + 1]);
  return out;
}

Scenario load_text(const Registry& registry, std::string_view json, const LoadOptions& options) {
  const PathClaimScope claims;
  GivenInputs inputs(registry, options.inputs);
  return finish_loading(
      registry, inputs.load(json, "scenario.json", {parse_settings(options.settings)}), inputs);
}

std::vector<Problem> warnings(const Scenario& scenario) { return in_vain(scenario); }

}  // namespace ordain::api
