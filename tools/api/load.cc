#include <ordain/load.h>

#include "sim/scenario/in_vain.h"
#include "sim/scenario/prepare_groups.h"
#include "tools/files/given_inputs.h"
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
  const PathClaimScope claims;
  GivenInputs inputs(registry, options.inputs);
  return finish_loading(registry, inputs.load_file(path, options.settings), inputs);
}

Scenario load_text(const Registry& registry, std::string_view json, const LoadOptions& options) {
  const PathClaimScope claims;
  GivenInputs inputs(registry, options.inputs);
  return finish_loading(registry, inputs.load(json, "scenario.json", options.settings), inputs);
}

std::vector<Problem> warnings(const Scenario& scenario) { return in_vain(scenario); }

}  // namespace ordain::api
