#include "tools/programs/stalled_scripts.h"

#include <algorithm>
#include <exception>
#include <functional>

#include "sim/base/interrupted.h"
#include "sim/run/run.h"
#include "sim/scenario/lone_command.h"
#include "tools/programs/debug_moment.h"
#include "tools/programs/debuggers.h"

namespace ordain::programs {

namespace {

constexpr size_t kMostStacks = 3;  // each costs a run or two

void add_python_stack(const PreparedRun& prepared, api::NodeExcerpt found,
                      const std::function<DebugMoment()>& moment,
                      std::vector<api::NodeExcerpt>& out, const Warn& warn) {
  constexpr size_t kShownFrames = 4;
  const auto read = [&](const auto& process) { found.lines = python_stack(process); };
  try {
    visit_moment(prepared, moment(), read);
  } catch (const Interrupted&) {
    throw;
  } catch (const std::exception& error) {  // it must not change the verdict
    warn({"the stack of " + found.node + " cannot be read: " + error.what()});
  }
  found.lines.resize(std::min(found.lines.size(), kShownFrames));
  if (!found.lines.empty()) out.insert(out.begin(), std::move(found));
}

// A handover is no event of the run, so its stop is counted directly.
std::vector<DebugMoment> handovers_of(const PreparedRun& prepared, const std::string& node) {
  std::vector<DebugMoment> out;
  size_t stops = 0;
  const auto listener = [&](const runner::Stop& stop) {
    if (stop.node != node) return;
    if (stop.kind == runner::Stop::Kind::handover)
      out.push_back({.node = node, .kind = stop.kind, .stop = stops});
    ++stops;
  };
  Run running(prepared.spec, prepared.scenario.seed);
  const runner::Inspection inspection(listener, node);
  while (running.step()) {
  }
  return out;
}

void add_last_handovers(const PreparedRun& prepared, std::vector<api::NodeExcerpt>& out,
                        const Warn& warn) {
  const Scenario& scenario = prepared.scenario;
  if (!is_lone_command(scenario) || std::ranges::none_of(scenario.faults, is_switch)) return;
  const std::string node = scenario.nodes.name(scenario.nodes.servers().front());
  const std::vector<DebugMoment> all = handovers_of(prepared, node);
  for (size_t i = all.size(); i-- > all.size() - std::min(all.size(), kMostStacks);) {
    const std::string title = "handover " + std::to_string(i + 1) + " of " +
                              std::to_string(all.size()) + " holds a thread back in";
    add_python_stack(
        prepared, {node, "stall", title}, [&] { return all[i]; }, out, warn);
  }
}

}  // namespace

std::vector<api::NodeExcerpt> stalled_scripts(PreparedRun prepared, const NumberedSteps& steps,
                                              const Warn& warn) {
  if (!has_python_debugger()) return {};
  prepared.spec.group().build = prepared.spec.group().build_cold;
  std::vector<api::NodeExcerpt> out;
  add_last_handovers(prepared, out, warn);
  size_t stalls = 0;
  for (auto step = steps.steps.rbegin(); step != steps.steps.rend(); ++step) {
    if (step->kind != EventKind::stall || ++stalls > kMostStacks) continue;
    const std::string title =
        "step " + std::to_string(step->number) + " stalls " + step->node + " in";
    add_python_stack(
        prepared, {step->node, "stall", title},
        [&] { return find_moment(prepared, step->node, step->event, nullptr); }, out, warn);
  }
  return out;
}

}  // namespace ordain::programs
