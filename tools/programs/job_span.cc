#include "tools/programs/job_span.h"

#include <algorithm>
#include <optional>

#include "protocols/cluster/jobs/job.h"
#include "sim/core/frame.h"

namespace ordain::programs {

JobSpan measure_job(const Registry& registry, const Scenario& scenario,
                    const api::Control& control) {
  constexpr Duration kShortestSpan = milliseconds(20);
  PreparedRun prepared = api::prepare(registry, scenario, 1);
  prepared.spec.faults.clear();
  prepared.spec.swarm = {};
  JobSpan whole;
  std::optional<JobSpan> traffic;
  bool is_running = false;
  api::RunOptions options;
  options.control = control;
  options.on_event = [&](const TraceEvent& event) {
    const Duration now = milliseconds(event.time.ns / milliseconds(1).ns);
    const bool is_fact = event.kind == EventKind::fact;
    if (is_fact && event.fact.is<cluster::ClientsStarted>()) {
      is_running = true;
      whole.start = now;
    }
    if (!is_running) return;
    whole.end = now;
    is_running = !(is_fact && event.fact.is<cluster::JobEnded>());
    if (event.kind == EventKind::deliver && event.payload.is<cluster::Frame>() &&
        carries_data(event.payload.as<cluster::Frame>().packet))
      traffic = JobSpan{traffic ? traffic->start : now, now};
  };
  api::run(registry, prepared, options);
  const JobSpan span = traffic.value_or(whole);
  return {span.start, std::max(span.end, span.start + kShortestSpan)};
}

}  // namespace ordain::programs
