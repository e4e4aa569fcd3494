#include "tools/cli/node_state.h"

#include <utility>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "tools/api/inspect.h"
#include "tools/cli/state_text.h"
#include "tools/files/program_folder.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

void read_event_or_time(const std::string& text, StateOptions& options) {
  options.at = parse_count(text);
  if (options.at) return;
  const std::optional<Duration> time = parse_duration(text);
  if (!time || time->ns < 0) {
    throw CLI::ValidationError(
        "--at", "expected a whole number or a time, such as 200 or 1.5s, got \"" + text + "\"");
  }
  options.time = Time{time->ns};
}

}  // namespace

std::optional<uint64_t> selected_event(const StateOptions& options, const PreparedRun& prepared) {
  if (!options.time) return options.at;
  return api::last_event_until(prepared, *options.time, {interrupted});
}

void add_state_options(CLI::App& verb, StateOptions& options) {
  CLI::Option* state =
      verb.add_option("--state", options.node,
                      "print this node's state and its last change instead of the timeline")
          ->option_text("NODE");
  verb.add_option_function<std::string>(
          "--at", [&options](const std::string& text) { read_event_or_time(text, options); },
          "the event or time for --state, such as 200 or 1.5s; default: the violation, or the end "
          "of the run")
      ->option_text("EVENT|TIME")
      ->needs(state);
}

StateOptions with_output_folder(const Registry& registry, StateOptions options,
                                const Scenario& scenario, std::string& output) {
  if (output.empty() || !registry.find(scenario.protocol)->runs_programs) return options;
  require_unused_folder(output, options.node);
  options.folder = std::exchange(output, "");
  return options;
}

Report state_report(const PreparedRun& prepared, const StateOptions& options,
                    const OutputOptions& output, const Warn& warn, Conclusion* whole) {
  const Scenario& scenario = prepared.scenario;
  std::shared_ptr<const FileImage> before;
  const NodeState state = api::inspect(prepared, options.node, selected_event(options, prepared),
                                       {interrupted}, whole, &before, !output.json());
  const Names names(make_cast(prepared.spec));
  if (!options.folder.empty()) {
    if (!state.folder) {
      throw InputError("--output", Problem{"", options.node + " has no disk", "", "name a server"});
    }
    export_program_folders({{names.node(state.node), state.folder}}, options.folder, warn);
  }
  Report out = make_report(output, whole == nullptr ? 0 : static_cast<int>(whole->status()),
                           output.json() ? ""
                                         : state_text(state, scenario, scenario.seed, names,
                                                      output.palette(), before.get()),
                           [&](JsonWriter& json) { write_state(json, state, scenario, names); });
  if (whole != nullptr && whole->status() == api::Status::undecided)
    out.errors = text_of(Document{*whole}, output.palette());
  return out;
}

}  // namespace ordain::cli
