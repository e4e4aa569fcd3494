#include "tools/cli/whole/live_replay.h"

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/state_text.h"

namespace ordain::cli {
namespace {

std::string played_text(const live::Recording& recording, NodeId node, bool verbose) {
  const live::Recording::Played played = recording.play(node);
  if (!played.differs) {
    return recording.names().node(node) + ": the same state at each of " +
           count(played.inputs, "input") + "\n" + played.list;
  }
  std::string text = recording.difference(node, played) +
                     "\n  recorded: " + count(played.inputs, "input") +
                     (verbose ? "" : " (--verbose lists them)") + "\n";
  for (const auto& [kind, times] : played.kinds) {
    text += "    " + std::to_string(times) + " " + kind + "\n";
  }
  return text + played.list;
}

}  // namespace

Report replay_live(const Job& job, const std::string& folder, const StateOptions& state,
                   const LiveReplayOptions& options) {
  const live::Recording recording(builtin_registry(), folder, options);
  if (state.node.empty()) {
    for (const NodeId node : recording.nodes()) {
      job.printer.print({0, played_text(recording, node, options.verbose)});
    }
    return {};
  }
  const NodeState found = recording.inspect(state.node, state.at, job.warn);
  const Scenario& scenario = recording.scenario();
  const Names& names = recording.names();
  return make_report(job.output, 0, state_text(found, scenario, scenario.seed, names, job.palette),
                     [&](JsonWriter& out) { write_state(out, found, scenario, names); });
}

}  // namespace ordain::cli
