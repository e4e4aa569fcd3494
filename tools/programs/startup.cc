#include "tools/programs/startup.h"

#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/core/output.h"

namespace ordain::programs {
namespace {

constexpr Duration kLeastStartupWait = seconds(40);

}  // namespace

std::optional<Duration> measure_startup(const Registry& registry, const Scenario& scenario,
                                        Readiness readiness, const api::Control& control,
                                        ResultsFolder& results) {
  Scenario idle = scenario;
  idle.group().plan.operations = 0;  // the run may stop some events after the nodes are ready
  PreparedRun prepared = api::prepare(registry, idle, 1);
  prepared.spec.faults.clear();
  prepared.spec.swarm = {};
  prepared.spec.duration = std::max(prepared.spec.duration, kLeastStartupWait);
  std::optional<Duration> ready;
  api::RunOptions options;
  options.control = control;
  options.control.stop = [&] { return ready || control.stopped(); };
  options.on_event = [&](const TraceEvent& event) {
    if (event.kind == EventKind::fact && event.fact.type->name == readiness.fact &&
        --readiness.times == 0) {
      ready = Duration{event.time.ns};
    }
    if (event.kind != EventKind::log) return;
    results.append_log(scenario.nodes.name(event.node), event.payload.as<LogLine>().text + "\n",
                       event.time);
  };
  try {
    api::run(registry, prepared, options);
  } catch (const Interrupted&) {
    if (!ready || control.stopped()) throw;
  }
  results.clear_logs();
  return ready;
}

}  // namespace ordain::programs
