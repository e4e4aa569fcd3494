#include "tools/programs/harness_steps.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/program_tests.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/text.h"
#include "sim/scenario/request/requested_faults.h"
#include "tools/files/path_claims.h"
#include "tools/programs/aimed_search.h"
#include "tools/programs/binding.h"
#include "tools/programs/job_span.h"
#include "tools/programs/reuse.h"
#include "tools/programs/startup.h"

namespace ordain::programs {
namespace {

// Loads the plan, with the kills and power losses that "auto" derives from a trial run.
Scenario load_with_stored_state(TestPlan plan, const Registry& registry,
                                const api::Control& control) {
  constexpr Duration kLongestWork = seconds(12);  // outlasts a timer of 10 s that saves the state
  Scenario loaded = plan.load(registry);
  if (plan.flags.rules.has(quirk::auto_ignores_files) ||
      loaded.rules().has(quirk::auto_ignores_files) ||
      !needs_stored_state(plan.flags, plan.cluster ? &*plan.cluster : nullptr))
    return loaded;
  const Duration ready = std::min(plan.flags.ready, loaded.duration);
  const Duration killed = ready + std::min((loaded.duration - ready) * 9 / 10, kLongestWork);
  TestPlan trial = plan;
  trial.settings.push_back(R"(/faults=[{"kill": "all", "for": "1ms", "at": )" +
                           to_json(format_duration(killed)) + "}]");
  // A recovery takes longer than the first start.
  plan.flags.state =
      observe_stored_state(registry, trial.load(registry), killed, ready * 2 + seconds(3), control);
  return plan.load(registry);
}

}  // namespace

Scenario TestPlan::load(const Registry& registry) const {
  Scenario out = cluster ? load_cluster_scenario(registry, *cluster, flags, settings, warn)
                         : load_test_scenario(registry, flags, settings, warn);
  out.seed = seed.value_or(out.seed);
  // A setting that replaces all rules replaces a cluster file's choice of kinds too.
  const bool has_own_rules = out.tree.find("faults")->place.line == 0;
  TestFlags named = flags;
  if (out.rules().has(quirk::kills_unlike_maelstrom)) named.rules = out.rules();
  if (cluster && named.nemesis.empty() && !has_own_rules) named.nemesis = cluster->nemesis;
  note_requested_kinds(out,
                       selected_faults(named, cluster ? &*cluster : nullptr, FaultScope::required));
  out.requested.has_generated_rules = true;
  return out;
}

std::optional<Scenario> TestPlan::settle(const Registry& registry, const Scenario& loaded,
                                         const api::Control& control,
                                         ResultsFolder& results) const {
  if (cluster && (cluster->job == ClusterDefaults::Job::untestable || cluster->is_lone_command()))
    return loaded;
  if (cluster && cluster->job == ClusterDefaults::Job::testable) {
    const JobSpan span = measure_job(registry, loaded, control);
    TestPlan measured = *this;
    measured.flags.ready = span.start;
    const Duration from = flags.faults_from == "ready" ? span.start : Duration{};
    if (flags.time_limit.empty()) measured.flags.time_limit = format_duration(span.end - from);
    return measured.load(registry);
  }
  if (flags.faults_from != "ready") return load_with_stored_state(*this, registry, control);
  const auto readiness = cluster ? Readiness{"clients_started"}
                                 : Readiness{"initialized", loaded.group().plan.servers};
  const auto ready = measure_startup(registry, loaded, readiness, control, results);
  if (!ready) return std::nullopt;
  TestPlan measured = *this;
  measured.flags.ready = *ready;
  return load_with_stored_state(measured, registry, control);
}

api::PreparedTest prepare_test(Protocol protocol, TestPlan plan, const api::TestSetup& setup) {
  TestFlags& flags = plan.flags;
  flags.nemesis = setup.nemesis;
  if (setup.time_limit) flags.time_limit = format_duration(*setup.time_limit);
  if (setup.nemesis_interval) flags.nemesis_interval = format_duration(*setup.nemesis_interval);
  if (setup.latency) flags.latency = format_duration(*setup.latency);
  if (setup.clients) flags.concurrency = std::to_string(*setup.clients);
  plan.settings = setup.settings;
  plan.warn = setup.control.warn;
  api::PreparedTest out;
  out.registry.add(std::move(protocol));
  ResultsFolder no_results("", "");
  const Scenario loaded = plan.load(out.registry);
  out.scenario = plan.settle(out.registry, loaded, setup.control, no_results).value_or(loaded);
  return out;
}

}  // namespace ordain::programs

namespace ordain::api {

std::string why_programs_cannot_run() { return runner::why_unavailable(); }

PreparedTest prepare_program_test(const ProgramTest& program, const TestSetup& setup) {
  if (program.bin.empty()) throw InputError("bin", Problem{"", "the path is empty", "", ""});
  const PathClaimScope claims;
  programs::TestFlags flags;
  flags.workload = program.workload;
  if (program.nodes) flags.node_count = std::to_string(*program.nodes);
  if (program.rate) flags.rate = std::to_string(*program.rate);
  return programs::prepare_test(
      programs::bind_program(program.bin, program.arguments, program.environment), {flags}, setup);
}

FuzzOutcome run_tests(const Registry& registry, const Scenario& scenario, const TestRuns& options) {
  if (options.runs == 0 && options.time.ns <= 0)
    throw InputError("runs", Problem{"", "0 is not allowed", "at least 1", ""});
  FuzzOptions how{{}, options.repros, options.control};
  how.campaign.strategy = programs::strategy_of_test(scenario);
  how.campaign.runs = options.runs;
  how.campaign.time = options.time;
  how.campaign.first_seed = options.first_seed.value_or(scenario.seed);
  how.campaign.until_failure = options.until_failure;
  how.campaign.workers = options.repros.workers;
  how.campaign.workers.time = std::max(options.repros.workers.time, programs::kProgramRunTime);
  how.campaign.verifies_all = options.verify;
  how.campaign.first_run = options.first_run;
  if (options.verify) how.campaign.workers.time.ns *= 3;  // for the two reruns
  programs::ReadyClusters ready;
  return fuzz(registry, scenario, how);
}

}  // namespace ordain::api
