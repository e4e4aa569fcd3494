#include <ordain/load.h>

#include "sim/base/text.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/prepare_groups.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/api/requests.h"
#include "tools/files/path_claims.h"

namespace ordain::api {
namespace {

Scenario finish_loading(const Registry& registry, Scenario scenario, const GivenInputs& inputs) {
  inputs.check_all_used();
  prepare_groups(scenario, registry);
  return scenario;
}

}  // namespace

Scenario load(const Registry& registry, const std::string& path, const LoadOptions& options) {
  return load_request(registry, path, {parse_settings(options.settings)}, options.inputs,
                      options.warn);
}

Scenario load_request(const Registry& registry, const std::string& path,
                      const ScenarioRequest& request, const std::vector<std::string>& inputs,
                      const Warn& warn) {
  const PathClaimScope claims;
  GivenInputs given(registry, inputs, warn);
  return finish_loading(registry, given.load_file(path, request), given);
}

ScenarioRequest with_rules(ScenarioRequest request, EngineRules rules) {
  request.add_settings({"/fault_semantics=\"" + std::string(rules.name()) + '"'});
  return request;
}

ArgumentList request_arguments(const ScenarioRequest& request,
                               const std::vector<std::string>& inputs) {
  ArgumentList out;
  if (request.unshrunk) out.push_back({"--unshrunk"});
  for (const std::string& mutant : request.mutants) out.push_back({"--mutant", mutant});
  if (!request.faults.empty())
    out.push_back({flag_of(request.fault_option), join(request.faults, ",")});
  for (const TreeSetting& setting : request.settings)
    out.push_back({setting.option == "--sweep" ? "--set" : setting.option, setting.text()});
  for (const std::string& input : inputs) out.push_back({"--input", input, input.starts_with('-')});
  return out;
}

Scenario load_text(const Registry& registry, std::string_view json, const LoadOptions& options) {
  const PathClaimScope claims;
  GivenInputs inputs(registry, options.inputs, options.warn);
  return finish_loading(
      registry, inputs.load(json, "scenario.json", {parse_settings(options.settings)}), inputs);
}

std::vector<Problem> warnings(const Scenario& scenario) { return scenario_warnings(scenario); }

}  // namespace ordain::api
