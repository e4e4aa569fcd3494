#include "tools/cli/node_state.h"

#include <utility>

#include "sim/base/error.h"
#include "tools/api/inspect.h"
#include "tools/cli/program_options.h"
#include "tools/cli/state_text.h"
#include "tools/files/program_folder.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {

void add_state_options(CLI::App& verb, StateOptions& options) {
  CLI::Option* state =
      verb.add_option("--state", options.node,
                      "print this node's state and its last change instead of the timeline")
          ->option_text("NODE");
  verb.add_option("--at", options.at,
                  "the event for --state; default: the violation, or the end of the run")
      ->option_text("EVENT")
      ->needs(state);
}

StateOptions with_output_folder(StateOptions options, const Scenario& scenario,
                                std::string& output) {
  if (output.empty() || !bound_registry().find(scenario.protocol)->runs_programs) return options;
  require_unused_folder(output, options.node);
  options.folder = std::exchange(output, "");
  return options;
}

void tell_state(const Scenario& scenario, const RunSpec& spec, uint64_t seed,
                const StateOptions& options, const OutputOptions& output) {
  tell_state(scenario, spec, seed, options, output, nullptr);
}

void tell_state(const Scenario& scenario, const RunSpec& spec, uint64_t seed,
                const StateOptions& options, const OutputOptions& output, Conclusion* whole) {
  PreparedRun prepared{scenario, spec};
  prepared.scenario.seed = seed;
  std::shared_ptr<const FileImage> before;
  const NodeState state =
      api::inspect(prepared, options.node, options.at, {interrupted}, whole, &before);
  const Names names(make_cast(spec));
  if (!options.folder.empty()) {
    if (!state.folder) {
      throw InputError("--output", Problem{"", options.node + " has no disk", "", "name a server"});
    }
    export_program_folders({{names.node(state.node), state.folder}}, options.folder);
  }
  write_to(stdout, output.json()
                       ? state_json(state, scenario, seed, names)
                       : state_text(state, scenario, seed, names, output.palette(), before.get()));
}

}  // namespace ordain::cli
