#include "tools/programs/clusters/job_reference.h"

#include <ordain/run.h>

#include <algorithm>

#include "protocols/cluster/jobs/job.h"
#include "protocols/cluster/registration.h"
#include "sim/base/text.h"
#include "tools/process/interrupt.h"
#include "tools/programs/harness_flags.h"

namespace ordain::clusters {
namespace {

// What the runs without faults show with one placement of the workers.
struct JobTrial {
  bool is_usable() const { return reference.problem.empty(); }

  bool shares_machine = false;
  cluster::JobReference reference{};
  std::vector<cluster::JobOutputs> runs{};  // empty if one has failed
  uint64_t worker_writes = 0;               // in an average run
  bool has_active_worker = false;           // it writes, or nodes exchange data, during the job
  std::string early_worker{};               // as in NodeOutputs
  std::string reason{};                     // for which it was chosen
  std::optional<Time> start{};              // of the job in the current run
  Duration longest{};                       // that the job has taken
};

std::string problem_of_failed_job(const api::RunOutcome& run) {
  const Violation* violation = run.violation();
  const std::string& reason = violation != nullptr ? violation->reason : run.result.undecided;
  return "the job does not succeed without faults: " + reason.substr(0, reason.find('\n')) +
         ". The line job must exit with 0 when the work is done";
}

void note_job_event(const TraceEvent& event, JobTrial& trial) {
  if (event.kind == EventKind::fact && event.fact.is<cluster::WorkerWrites>()) {
    ++trial.worker_writes;
  }
  if (event.kind == EventKind::fact && event.fact.is<cluster::ClientsStarted>())
    trial.start = event.time;
  if (!trial.start) return;
  if (event.kind == EventKind::fact && event.fact.is<cluster::JobEnded>())
    trial.longest = std::max(trial.longest, event.time - *trial.start);
  if (event.kind != EventKind::deliver) return;
  if (event.payload.is<cluster::Frame>() && !trial.shares_machine)
    trial.has_active_worker |= carries_data(event.payload.as<cluster::Frame>().packet);
  if (!event.payload.is<cluster::NodeOutputs>()) return;
  const auto& node = event.payload.as<cluster::NodeOutputs>();
  cluster::add_node_outputs(trial.runs.back(), node);
  if (!node.early_worker.empty()) trial.early_worker = node.early_worker;
  // A worker that cannot start may still write a log.
  const bool has_written = node.last_change.ns > trial.start->ns || trial.worker_writes > 0;
  trial.has_active_worker |= !node.is_of_job && !node.has_failed && has_written;
}

api::RunOutcome add_job_run(const Registry& registry, const Scenario& scenario, JobTrial& trial) {
  trial.runs.emplace_back();
  trial.start.reset();
  api::RunOptions options;
  options.seed = uint64_t{trial.runs.size()};
  options.control.stop = [] { return interrupted(); };
  options.on_event = [&](const TraceEvent& event) { note_job_event(event, trial); };
  return api::run(registry, scenario, options);
}

// The runs differ in their seeds, latencies and start times. That exposes the timestamps, durations
// and assignments of tasks in the output.
JobTrial try_job(const ClusterFile& file, cluster::Layout layout, bool shares_machine) {
  constexpr int64_t kReferenceRuns = 4;
  layout.shares_machine = shares_machine;
  Registry registry;
  registry.add(cluster::protocol(std::move(layout)));
  programs::TestFlags flags = programs::flags_of_cluster_file();
  flags.nemesis = {"none"};
  JobTrial out{shares_machine};
  for (int64_t number = 1; number <= kReferenceRuns; ++number) {
    flags.latency = format_duration(file.defaults.latency + milliseconds(number - 1));
    std::vector<std::string> settings;
    if (number == kReferenceRuns) settings.emplace_back("/clients/start=2100ms");
    const Scenario scenario =
        programs::load_cluster_scenario(registry, file.defaults, flags, settings);
    const api::RunOutcome run = add_job_run(registry, scenario, out);
    if (run.result.verdict == Verdict::pass) continue;
    if (settings.empty()) return {shares_machine, {.problem = problem_of_failed_job(run)}};
    out.runs.pop_back();  // workers need not wait for a late job
  }
  out.worker_writes = (out.worker_writes + kReferenceRuns - 1) / kReferenceRuns;
  out.reference =
      cluster::make_job_reference(out.runs, file.job_output, file.is_job_output_ordered);
  return out;
}

// Traffic within a shared machine is not traced, so only an experiment shows whether workers that
// write nothing during the job take part in it.
bool needs_running_workers(const ClusterFile& file, cluster::Layout layout, const JobTrial& usual) {
  layout.shares_machine = true;
  Registry registry;
  registry.add(cluster::protocol(std::move(layout)));
  const Duration pause = seconds(usual.longest.ns / seconds(1).ns + 2);
  programs::TestFlags flags = programs::flags_of_cluster_file();
  flags.nemesis = {"none"};
  flags.time_limit = format_duration(pause);
  const std::string faults =
      R"(/faults=[{"when": {"fact": "clients_started"}, "pause": "all", "for": )" +
      to_json(flags.time_limit) + "}]";
  const Scenario scenario =
      programs::load_cluster_scenario(registry, file.defaults, flags, {faults});
  JobTrial paused{true};
  const api::RunOutcome run = add_job_run(registry, scenario, paused);
  if (run.result.verdict != Verdict::pass || paused.longest >= pause) return true;
  const auto difference = cluster::compare_job_outputs(paused.runs.front(), usual.reference);
  return difference.match != cluster::JobMatch::right;
}

JobTrial chosen_because(JobTrial trial, std::string reason) {
  trial.reason = std::move(reason);
  return trial;
}

// Returns whether a job that succeeds on one machine does the same on several.
bool works_apart(const JobTrial& apart, const JobTrial& shared) {
  if (apart.runs.empty()) return false;
  if (!apart.is_usable()) return !shared.is_usable();
  const auto difference = cluster::compare_job_outputs(shared.runs.front(), apart.reference);
  return difference.match == cluster::JobMatch::right ||
         difference.change == cluster::JobChange::order;
}

// A Procfile describes one machine. Separate ones allow more faults, but would make a correct job
// fail if a repeated task needs the files of another worker.
JobTrial choose_machines(const ClusterFile& file, const cluster::Layout& layout) {
  constexpr const char* kDeclared = "the cluster file says so";
  constexpr const char* kWrites = "workers write files";
  if (file.shares_machine == false) return chosen_because(try_job(file, layout, false), kDeclared);
  if (const std::string obstacle = obstacle_to_shared_machine(file); !obstacle.empty()) {
    const bool has_lines = file.has_procfile_rules && file.servers.size() > 1;
    return chosen_because(try_job(file, layout, false), has_lines ? obstacle : "");
  }
  JobTrial shared = try_job(file, layout, true);
  if (file.shares_machine.has_value()) return chosen_because(shared, kDeclared);
  if (shared.has_active_worker) return chosen_because(shared, kWrites);
  const JobTrial apart = try_job(file, layout, false);
  const bool needs_sharing = !shared.runs.empty() && !works_apart(apart, shared);
  if (shared.worker_writes > 0) return chosen_because(shared, kWrites);
  if (needs_sharing) return chosen_because(shared, "the job needs that");
  if (apart.runs.empty()) return shared;
  return chosen_because(apart, shared.runs.empty() ? "the job fails on one machine"
                                                   : "no worker writes a file during the job");
}

// Faults prove nothing about a job that the workers do not help. If they hit the job itself, only a
// declared result shows that it does any work.
std::string problem_of_idle_workers(const ClusterFile& file, const JobTrial& trial) {
  const bool job_has_faults =
      std::any_of(file.servers.begin(), file.servers.end(),
                  [](const Role& role) { return role.is_job && role.has_faults; });
  if (trial.has_active_worker || (job_has_faults && !file.job_output.empty())) return "";
  if (file.servers.size() > 1) {
    return "no worker takes part in the job: without faults, each fails, stays idle, or does its "
           "work before the job starts; check the workers' commands and logs, and delay an early "
           "worker, as in `w1: sleep 2; ./worker`";
  }
  // Only a saved run with quirk::lone_job_is_batch_job gets here.
  return "the job has no worker that faults could hit; give each worker a line of its own, such as "
         "`w1: ./worker`. To test a single program, " +
         cluster::advice_to_declare_output(trial.reference);
}

// No fault hits work that precedes the job, and the worker's restarts may repeat that work.
void add_problem_of_early_worker(JobTrial& trial) {
  const std::string& name = trial.early_worker;
  if (name.empty() || (trial.is_usable() && trial.worker_writes > 0)) return;
  if (!trial.is_usable()) trial.reference.problem += ". Also, ";
  trial.reference.problem += cluster::describe_early_worker(name);
}

}  // namespace

void observe_job(ClusterFile& file, cluster::Layout& layout) {
  JobTrial trial = choose_machines(file, layout);
  add_problem_of_early_worker(trial);
  if (trial.is_usable() && trial.shares_machine && !trial.has_active_worker)
    trial.has_active_worker = needs_running_workers(file, layout, trial);
  if (trial.is_usable()) trial.reference.problem = problem_of_idle_workers(file, trial);
  if (!trial.is_usable()) file.defaults.job = programs::ClusterDefaults::Job::untestable;
  file.defaults.shares_machine = layout.shares_machine = trial.shares_machine;
  file.defaults.machine_reason = trial.reason;
  file.defaults.worker_writes = trial.worker_writes;
  layout.job_reference = std::make_shared<const cluster::JobReference>(std::move(trial.reference));
}

}  // namespace ordain::clusters
