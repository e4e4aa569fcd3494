#include "tools/programs/clusters/job_reference.h"

#include <ordain/run.h>

#include "protocols/cluster/job.h"
#include "protocols/cluster/registration.h"
#include "sim/base/text.h"
#include "tools/process/interrupt.h"
#include "tools/programs/harness_flags.h"

namespace ordain::clusters {
namespace {

std::string problem_of_failed_job(const api::RunOutcome& run) {
  const Violation* violation = run.violation();
  const std::string& reason = violation != nullptr ? violation->reason : run.result.undecided;
  return "the job does not succeed without faults: " + reason.substr(0, reason.find('\n')) +
         ". Its command must exit with 0 when the work is done. Nodes share no files or Unix "
         "sockets, so start programs that need them on one line, such as "
         "`job: (sleep 1; ./worker & ./worker) & ./coordinator`";
}

}  // namespace

// The runs differ in their seeds, latencies and start times. That exposes the timestamps, durations
// and assignments of tasks in the output.
cluster::JobReference find_job_reference(const ClusterFile& file, const cluster::Layout& layout) {
  constexpr int64_t kReferenceRuns = 4;
  Registry registry;
  registry.add(cluster::protocol(layout));
  programs::TestFlags flags = programs::flags_of_cluster_file();
  flags.nemesis = {"none"};
  std::vector<cluster::JobOutputs> runs;
  for (int64_t number = 1; number <= kReferenceRuns; ++number) {
    flags.latency = format_duration(file.defaults.latency + milliseconds(number - 1));
    std::vector<std::string> settings;
    if (number == kReferenceRuns) settings.emplace_back("/clients/start=2100ms");
    cluster::JobOutputs outputs;
    api::RunOptions options;
    options.seed = static_cast<uint64_t>(number);
    options.control.stop = [] { return interrupted(); };
    options.on_event = [&](const TraceEvent& event) {
      if (event.kind == EventKind::deliver && event.payload.is<cluster::NodeOutputs>())
        cluster::add_node_outputs(outputs, event.payload.as<cluster::NodeOutputs>());
    };
    const api::RunOutcome run = api::run(
        registry, programs::load_cluster_scenario(registry, file.defaults, flags, settings),
        options);
    if (run.result.verdict == Verdict::pass) {
      runs.push_back(std::move(outputs));
    } else if (settings.empty()) {  // workers need not wait for a late job
      return {.problem = problem_of_failed_job(run)};
    }
  }
  return cluster::make_job_reference(runs, file.job_output, file.is_job_output_ordered);
}

}  // namespace ordain::clusters
