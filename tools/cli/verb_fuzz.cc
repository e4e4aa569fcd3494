#include "tools/cli/verb_fuzz.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/platform/platform.h"
#include "sim/run/export/event_text.h"
#include "sim/story/story.h"
#include "tools/api/requests.h"
#include "tools/cli/campaign_end.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/evidence_report.h"
#include "tools/cli/reports/fuzz_notices.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/files/changed_command.h"
#include "tools/files/path_claims.h"
#include "tools/files/report_folder.h"
#include "tools/files/shard_of_job.h"
#include "tools/files/warnings.h"
#include "tools/process/interrupt.h"
#include "tools/programs/reuse.h"

namespace ordain::cli {
namespace {

constexpr const char* kFuzzExamples =
    R"(A system's name stands for all of its swarms. With --seed N, --seeds or --runs,
it stands for its main swarm. --seed random keeps all swarms, also with --runs.

Each distinct failure is shrunk and saved in --out as a self-contained repro for
`ordain replay`. The run before shrinking is kept as NAME.original.json.

Exit status: 0 passed (ended as the scenarios expect), 1 failed, 2 bad input,
3 nondeterministic, 4 undecided, 130 interrupted.)";

constexpr uint64_t kDefaultRuns = 1000;
constexpr uint64_t kDefaultProgramRuns = 100;

struct FuzzVerb {
  std::vector<std::string> paths;
  ScenarioRequest request;
  std::vector<std::string> inputs;
  std::string seed, seeds;
  std::string time, run_time;
  uint64_t memory_mb = 0;  // 0: the default
  std::string shard;
  CampaignOptions campaign;
  ProgramOptions program;
  EndOptions end;
  api::SystemScope scope;

  int execute(const CLI::App& verb);

 private:
  void read_options();
  api::FuzzOutcome run() const;
  void warn_of_campaign_faults(const api::FuzzOutcome& outcome) const;
  int run_shard(const CLI::App& verb);
};

// Returns less than the usual limit if the control group has less for each worker, so that a run is
// stopped here and not by the OOM killer. An eighth is left for the campaign's own process.
uint64_t default_run_memory(unsigned jobs) {
  constexpr uint64_t kLeastMb = 64;
  const uint64_t share = platform::memory_limit().value_or(UINT64_MAX) / 8 * 7 / jobs;
  return std::clamp(share >> 20, kLeastMb, WorkerLimits{}.memory >> 20) << 20;
}

bool names_html_file(const std::string& path) {
  const std::string name = lower_case(path);
  return name.ends_with(".html") || name.ends_with(".htm");
}

void FuzzVerb::read_options() {
  if (names_html_file(campaign.report) && (shard.empty() || shard == "0/1"))
    end.page.swap(campaign.report);
  if (!campaign.report.empty() && !campaign.resume.empty())
    throw CLI::ExcludesError("--resume", "--report");
  apply_seed_range(seeds, seed, campaign.runs);
  end.has_random_seed = scope.has_random_seed = seed == kRandomSeed;
  scope.further_swarms = scope.has_random_seed || (seed.empty() && campaign.runs == 0);
  scope.mutant_scenario = scope.further_swarms || campaign.until_failure;
  if (!seed.empty()) campaign.first_seed = scope.has_random_seed ? random_seed() : parse_seed(seed);
  if (!time.empty()) campaign.time = read_duration("--time", time);
  if (campaign.runs == 0 && time.empty()) {
    campaign.runs = program.names_programs() ? kDefaultProgramRuns : kDefaultRuns;
  }
  if (run_time.empty()) run_time = program.names_programs() ? "10m" : "60s";
  campaign.workers.time = read_duration("--run-time", run_time);
  if (campaign.verifies_all)
    campaign.workers.time.ns =
        std::min(campaign.workers.time.ns, INT64_MAX / 3) * 3;  // for two reruns
  unsigned& jobs = campaign.workers.jobs;
  end.repros.shrinks_on_threads = jobs != 0;
  // A launcher starts a shard for each core.
  jobs = campaign.report.empty() ? jobs_or_default(jobs, memory_mb) : std::max(jobs, 1U);
  campaign.workers.memory = memory_mb != 0 ? memory_mb << 20 : default_run_memory(jobs);
  api::require_valid(campaign);
  if (!campaign.report.empty() || shard == "0/1") return;
  if (shard.empty() && scope.has_random_seed) return;  // each task gets its own seeds
  if (shard.empty()) return warn_if_launched_in_parallel();
  throw InputError("--shard", Problem{"", "a shard must write a report", "",
                                      "add --report FOLDER/, which `ordain merge` reads"});
}

api::FuzzOutcome FuzzVerb::run() const {
  ProgressDisplay display(end.output.quiet);
  catch_interrupts();
  api::FuzzOptions options{campaign, end.repros, display.control()};
  FailureNotices notices;
  if (program.names_programs() && !end.output.quiet) {
    options.repros.on_saved = [&](const api::SavedFailure& saved) {
      display.note(notices.before_reruns(saved));
    };
  }
  options.repros.on_found = [&](const api::SavedFailure& saved) {
    std::string text = notices.first_storm(saved);
    if (program.names_programs() && !campaign.until_failure) text += notices.while_searching(saved);
    if (!text.empty() && !end.output.quiet) display.note(text);
  };
  return api::fuzz_request(bound_registry(), paths, request, inputs, options, scope);
}

// Whether none of the campaign's blocks belongs to the shard.
bool is_empty_shard(const CampaignOptions& options, const std::vector<CampaignScenario>& scenarios,
                    BlockSize size) {
  for (Block block = block_of(0, size); block.first < options.runs;
       block = block_of(block.end, size)) {
    for (size_t scenario = 0; scenario < scenarios.size(); ++scenario) {
      if (block.first >= runs_of_role(scenarios[scenario].role, options.runs)) continue;
      if (options.shard.has(scenario, block)) return false;
    }
  }
  return options.runs != 0;
}

// Describes how much a shard ran, and where its report is. The verdict is for `merge`.
std::string shard_text(const api::FuzzOutcome& result, const CampaignOptions& options,
                       const std::vector<std::string>& variables, bool json) {
  const CampaignOutcome& outcome = result.campaign;
  const bool empty = is_empty_shard(options, result.scenarios, outcome.block_size);
  uint64_t runs = 0, failures = 0;
  std::vector<std::string> unfinished;
  for (const ScenarioOutcome& each : outcome.scenarios) {
    runs += each.runs;
    for (const DistinctFailure& failure : each.failures) failures += failure.is_duplicate ? 0 : 1;
    unfinished.insert(unfinished.end(), each.unfinished_seeds.begin(), each.unfinished_seeds.end());
  }
  const Shard& shard = options.shard;
  if (!json) {
    return "shard " + std::to_string(shard.number) + "/" + std::to_string(shard.of) + ": " +
           count(runs, "run") + ", " + count(failures, "distinct failure") +
           "\n  report for `merge`: " + options.report +
           "\n  a shard exits with 0 even after failures; `merge` gives the verdict\n" +
           (unfinished.empty() ? "" : "  unfinished seeds: " + join(unfinished, ", ") + "\n") +
           (outcome.resumed_runs == 0 ? ""
                                      : "  " + std::to_string(outcome.resumed_runs) +
                                            " of these runs came from that file\n") +
           (variables.empty() ? "" : "  chosen by " + join(variables, " and ") + "\n") +
           (empty ? "  this shard is empty: the campaign has fewer blocks of runs than shards\n"
                  : "");
  }
  return report_line([&](JsonWriter& out) {
    out.field("shard", uint64_t{shard.number});
    out.field("of", uint64_t{shard.of});
    out.field("runs", runs);
    out.field("failures", failures);
    write_unfinished(out, unfinished);
    out.field("report", options.report);
    out.field("interrupted", outcome.interrupted);
    out.field("wall_ms", outcome.wall_ms);
    out.field("empty", empty);
    out.field("shard_variables", variables);
    if (outcome.resumed_runs > 0) out.field("resumed_runs", outcome.resumed_runs);
  });
}

void warn_of_implied_shard(const std::string& report, const CLI::App& verb) {
  CommandChange whole{{{"--report"}}};
  if (report.ends_with(".json") && verb.count("--format") == 0) whole.added = {"--format", "json"};
  if (report.ends_with(".xml") && verb.count("--junit") == 0) whole.added = {"--junit", report};
  report_warning(
      "--report makes this command a shard, which writes a binary file for `merge` and exits with "
      "0 even after failures" +
      changed_command("for the verdict", whole));
}

void FuzzVerb::warn_of_campaign_faults(const api::FuzzOutcome& outcome) const {
  for (size_t i = 0; i < outcome.campaign.scenarios.size(); ++i) {
    warn_of_faults(request.selected_faults(), outcome.scenarios[i].scenario,
                   outcome.campaign.scenarios[i].evidence, outcome.scenarios.size() > 1);
  }
}

int FuzzVerb::run_shard(const CLI::App& verb) {
  const JobShard job = shard_of_job(shard, campaign.report);
  if (scope.has_random_seed && job.shard.of > 1) {
    throw InputError("--seed random",
                     Problem{"", "all shards need the same first seed", "",
                             "give each the same number, or leave out --shard and --report, so "
                             "that each task fuzzes its own new seeds"});
  }
  if (shard.empty() &&
      (job.variables.empty() || job.report.ends_with(".json") || job.report.ends_with(".xml")))
    warn_of_implied_shard(campaign.report, verb);
  campaign.shard = job.shard;
  campaign.report = job.report;
  const BoundProgram bound(program, {.campaigns = {job.report, peer_report_of(job.report)},
                                     .shard_group = shard_group_of(job.report)});
  programs::ReadyClusters ready;
  warn_if_given(verb, "--junit --out --no-shrink --shrink-time --shrink-replays",
                "in a shard; pass this option to `merge`");
  if (names_html_file(campaign.report)) {
    write_lines(stderr, "warning",
                "--report: a shard's report is not HTML; `merge --report` writes HTML");
  }
  const api::FuzzOutcome result = run();
  const CampaignOutcome& outcome = result.campaign;
  write_to(stdout, shard_text(result, campaign, job.variables, end.output.json()));
  warn_of_campaign_faults(result);
  if (!outcome.trouble.empty()) throw InputError("--report", Problem{"", outcome.trouble, "", ""});
  return outcome.interrupted ? kInterruptedStatus : 0;
}

int FuzzVerb::execute(const CLI::App& verb) {
  read_options();
  if (!campaign.report.empty()) return run_shard(verb);
  const BoundProgram bound(program, {.campaigns = {campaign.resume}});
  programs::ReadyClusters ready;
  for (const std::string& path : paths) note_input(path);  // before --junit is opened
  end.tests_programs = program.names_programs();
  CampaignEnd ending(end, campaign.workers);
  const api::FuzzOutcome outcome = run();
  const int status = ending.tell(outcome);
  for (const CampaignScenario& each : outcome.scenarios) {
    if (each.scenario.story) warn(each.scenario, each.scenario.story->warnings);
  }
  warn_of_campaign_faults(outcome);
  if (status != 0) return status;
  for (const CampaignScenario& each : outcome.scenarios) {
    if (each.role == ScenarioRole::main) warn_of_undetected_mutants(each.scenario, request);
  }
  return status;
}

}  // namespace

void add_fuzz_verb(CLI::App& app, int& status) {
  CLI::App* verb = app.add_subcommand("fuzz", "Run many seeds, and save each distinct failure");
  verb->footer(kFuzzExamples);
  auto options = std::make_shared<FuzzVerb>();
  options->campaign.runs = 0;
  CampaignOptions& campaign = options->campaign;
  verb->add_option("SCENARIO", options->paths,
                   "stories or other scenario files, or names such as raft or raft/put_crash_get")
      ->required()
      ->option_text("FILE...");
  add_setting_options(*verb, options->request);
  add_fault_options(*verb, options->request);
  add_input_option(*verb, options->inputs);
  verb->add_option(
          "--runs", campaign.runs,
          "runs of each scenario; default: 1000 (100 for programs), or as many as --time allows")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000'000}))
      ->option_text("N");
  add_seed_option(*verb, options->seed, "1; each further run uses the next seed");
  add_seeds_and_time_options(*verb, options->seeds, options->time);
  verb->add_option("--strategy", campaign.strategy,
                   "a search strategy other than the default (see `ordain list strategies`)")
      ->option_text("NAME");
  add_jobs_option(*verb, campaign.workers.jobs);
  verb->add_flag("--verify", campaign.verifies_all, "check the determinism of every run");
  verb->add_flag("--until-failure", campaign.until_failure,
                 "stop each scenario or system at its first violation");
  verb->add_option("--resume", campaign.resume, "save progress in this file, and resume from it")
      ->option_text("FILE");
  verb->add_option("--shard", options->shard,
                   "run part K of N, counted from 0; K, or both, can come from the variables of "
                   "Slurm, MPI, Kubernetes or CI")
      ->option_text("K/N");
  verb->add_option("--report", campaign.report,
                   "FILE.html: write the result as a page; any other file or folder gets a shard's "
                   "report, and `merge` gives the result")
      ->option_text("FILE");
  verb->add_option("--run-time", options->run_time,
                   "CPU time after which a run is abandoned; default: 60s (10m for programs)")
      ->option_text("TIME");
  verb->add_option("--run-memory", options->memory_mb,
                   "memory limit for a run; default: 2048, or less in a smaller cgroup")
      ->check(CLI::Range(uint64_t{64}, uint64_t{1} << 20))
      ->option_text("MB");
  add_program_options(*verb, options->program);
  add_end_options(*verb, options->end);
  verb->callback([verb, options, &status] { status = options->execute(*verb); });
}

}  // namespace ordain::cli
