#include "tools/cli/scenario_files.h"

#include "tools/api/requests.h"
#include "tools/cli/program_options.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

Scenario load_scenario_file(const std::string& path, const ScenarioRequest& request,
                            const std::vector<std::string>& inputs) {
  return api::load_request(bound_registry(), path, request, inputs);
}

void warn(const Scenario& scenario, const std::vector<Problem>& problems) {
  if (problems.empty()) return;
  write_lines(stderr, "warning", InputError(scenario.source, problems).what());
}

}  // namespace ordain::cli
