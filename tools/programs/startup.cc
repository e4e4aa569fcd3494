#include "tools/programs/startup.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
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
  std::set<std::string> logs;
  api::RunOptions options;
  options.control = control;
  options.control.stop = [&] { return ready || control.stopped(); };
  options.on_event = [&](const TraceEvent& event) {
    if (event.kind == EventKind::fact && event.fact.type->name == readiness.fact &&
        --readiness.times == 0) {
      ready = Duration{event.time.ns};
    }
    if (event.kind != EventKind::log || results.path().empty()) return;
    results.append(
        *logs.insert("node-logs/" + scenario.nodes.name(event.node) + ".log").first,
        format_seconds(event.time.ns, 8) + "  " + event.payload.as<LogLine>().text + "\n");
  };
  try {
    api::run(registry, prepared, options);
  } catch (const Interrupted&) {
    if (!ready || control.stopped()) throw;
  }
  std::error_code ignored;
  for (const std::string& log : logs) {
    std::filesystem::resize_file(results.path() + "/" + log, 0, ignored);
  }
  return ready;
}

}  // namespace ordain::programs
