// `ordain fuzz SCENARIO...`: many seeds; distinct failures, each saved as a repro.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/campaign_header.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/platform/platform.h"
#include "sim/run/export/event_text.h"
#include "sim/story/story.h"
#include "tools/api/requests.h"
#include "tools/cli/campaign_end.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/ignored_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/configuration_rows.h"
#include "tools/cli/reports/evidence_report.h"
#include "tools/cli/reports/fuzz_notices.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/files/file_kinds.h"
#include "tools/files/launchers.h"
#include "tools/files/path_claims.h"
#include "tools/files/report_folder.h"
#include "tools/files/shard_of_job.h"
#include "tools/process/interrupt.h"
#include "tools/programs/reuse.h"

namespace ordain::cli {
namespace {

constexpr const char* kFuzzExamples =
    R"(A system's name, such as raft, stands for all of its swarms and scenarios, and
raft/swarm for its main swarm. Options such as --set change each swarm that they
fit. Everything else runs as it is written.

Each distinct failure is shrunk and saved in --out as a self-contained repro for
`ordain replay`.

Exit status: 0 passed (ended as the scenarios expect), 1 failed, 2 bad input,
3 nondeterministic, 4 undecided, 130 interrupted.)";

constexpr uint64_t kDefaultRuns = 1000;
constexpr uint64_t kDefaultProgramRuns = 100;
// Of 117 campaigns on protocols with known flaws, 116 found theirs within these, 111 within 1,000.
constexpr uint64_t kDefaultCustomRuns = 4000;

struct FuzzCommand : CampaignCommand {
  SeriesOptions series;
  std::optional<Duration> run_time;
  uint64_t memory_mb = 0;  // 0: the default
  std::string shard;
  CampaignOptions campaign;
};

class FuzzJob : public JobOf<FuzzCommand> {
 public:
  FuzzJob(FuzzCommand& parsed, Printer& to);

 private:
  Report execute() override;
  void settle_options();
  void load_shard();
  uint64_t default_runs() const;
  api::FuzzOutcome run();

  std::vector<std::string> shard_variables_;
  std::optional<programs::ReadyClusters> ready_;
  std::optional<CampaignEnd> end_;  // a shard has none
  api::LoadedCampaign loaded_;
};

// Returns less than the usual limit if the control group has less for each worker, so that a run is
// stopped here and not by the OOM killer. An eighth is left for the campaign's own process.
uint64_t default_run_memory(unsigned jobs) {
  constexpr uint64_t kLeastMb = 64;
  const uint64_t share = platform::memory_limit().value_or(UINT64_MAX) / 8 * 7 / jobs;
  return std::clamp(share >> 20, kLeastMb, WorkerLimits{}.memory >> 20) << 20;
}

void FuzzJob::settle_options() {
  CampaignOptions& campaign = command.campaign;
  SeriesOptions& series = command.series;
  const std::string& shard = command.shard;
  if (names_html_file(campaign.report) && (shard.empty() || shard == "0/1"))
    command.page.swap(campaign.report);
  if (!campaign.report.empty() && !campaign.resume.empty())
    throw CLI::ExcludesError("--resume", "--report");
  series.apply_seed_range(command.seed);
  campaign.first_seed = command.seed.value_or(campaign.first_seed);
  campaign.time = series.time.value_or(campaign.time);
  campaign.runs = series.runs;
  campaign.workers.time = command.run_time.value_or(seconds(program.names_programs() ? 600 : 60));
  if (campaign.verifies_all)  // for two reruns
    campaign.workers.time.ns = std::min(campaign.workers.time.ns, INT64_MAX / 3) * 3;
  unsigned& jobs = campaign.workers.jobs;
  command.repros.shrinks_on_threads = jobs != 0;
  // A launcher starts a shard for each core.
  jobs = campaign.report.empty() ? jobs_or_default(jobs, command.memory_mb) : std::max(jobs, 1U);
  campaign.workers.memory =
      command.memory_mb != 0 ? command.memory_mb << 20 : default_run_memory(jobs);
  api::require_valid(campaign);
  if (!campaign.report.empty() || shard == "0/1") return;
  if (shard.empty() && command.seed.is_random) return;  // each task gets its own seeds
  if (shard.empty()) return warn_if_launched_in_parallel(warn);
  throw InputError("--shard", Problem{"", "a shard must write a report", "",
                                      "add --report FOLDER/, which `ordain merge` reads"});
}

api::FuzzOutcome FuzzJob::run() {
  ProgressDisplay display(output.quiet, warn);
  api::FuzzOptions options{command.campaign, command.repros, display.control()};
  FailureNotices notices;
  if (program.names_programs() && !output.quiet) {
    options.repros.on_saved = [&](const api::SavedFailure& saved) {
      display.note(notices.before_reruns(saved));
    };
  }
  options.repros.on_found = [&](const api::SavedFailure& saved) {
    std::string text = notices.first_storm(saved);
    if (program.names_programs() && !command.campaign.until_failure)
      text += notices.while_searching(saved);
    if (!text.empty() && !output.quiet) display.note(text);
  };
  loaded_.on_unexpected = [&](const ordain::detail::SingleRun& run) {
    if (!output.quiet) display.note("found: the scenario " + run.name + " does not pass\n");
  };
  return api::fuzz_loaded(registry, std::move(loaded_), options);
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

// Describes how much a shard ran, and where its report is.
Report shard_report(const Job& job, const api::FuzzOutcome& result, const CampaignOptions& options,
                    const std::vector<std::string>& variables) {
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
  std::string text = fmt::format(
      "shard {}/{}: {}, {}\n  report for `merge`: {}\n"
      "  `merge` gives the campaign's verdict, and saves the repros\n",
      shard.number, shard.of, count(runs, "run"), count(failures, "distinct failure"),
      options.report);
  if (outcome.interrupted) text += "  it was interrupted; the same command continues it\n";
  if (!unfinished.empty()) text += "  unfinished seeds: " + join(unfinished, ", ") + "\n";
  if (outcome.resumed_runs > 0)
    text += fmt::format("  {} of these runs came from that file\n", outcome.resumed_runs);
  if (!variables.empty()) text += "  chosen by " + join(variables, " and ") + "\n";
  if (empty) text += "  this shard is empty: the campaign has fewer blocks of runs than shards\n";
  const auto members = [&](JsonWriter& out) {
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
  };
  return make_report(job.output,
                     outcome.interrupted ? kInterruptedStatus : static_cast<int>(result.status),
                     text, members);
}

// Some CI systems set a launcher's variables in every job, so those of a single task do not make a
// shard of a command that seems to ask for JSON or XML.
void require_shard(const FuzzCommand& command) {
  Problem problem = not_html_problem(command.campaign.report);
  const auto is_parallel = [](const Launcher& launcher) { return launcher.numbering.count != 1; };
  const std::vector<Launcher> launchers = find_launchers();
  if (problem.suggestion.empty() ? !launchers.empty() : std::ranges::any_of(launchers, is_parallel))
    return;
  problem.message += ", and this command is no shard";
  problem.allowed += ", or --shard K/N for a report that `merge` reads";
  if (problem.suggestion.empty())
    problem.suggestion = "--out FOLDER chooses where the repros are saved";
  throw InputError("--report", problem);
}

void FuzzJob::load_shard() {
  if (command.shard.empty()) require_shard(command);
  refuse_options(command, "--junit --out --shrink-time --shrink-replays", "in a shard",
                 "pass it to `merge`");
  if (names_html_file(command.campaign.report)) {
    throw InputError("--report", Problem{"", "a shard's report is not HTML", "",
                                         "name a folder; `merge --report` writes HTML"});
  }
  const JobShard job = shard_of_job(command.shard, command.campaign.report);
  if (command.seed.is_random && job.shard.of > 1) {
    throw InputError("--seed random",
                     Problem{"", "all shards need the same first seed", "",
                             "give each the same number, or leave out --shard and --report, so "
                             "that each task fuzzes its own new seeds"});
  }
  command.campaign.shard = job.shard;
  command.campaign.report = job.report;
  shard_variables_ = job.variables;
  bind({.campaigns = {job.report, peer_report_of(job.report)},
        .shard_group = shard_group_of(job.report)});
}

uint64_t FuzzJob::default_runs() const {
  if (program.names_programs()) return kDefaultProgramRuns;
  const auto is_custom = [&](const CampaignScenario& each) {
    return registry.find(each.scenario.protocol)->registration.is_reviewed;
  };
  if (std::ranges::none_of(loaded_.scenarios, is_custom)) return kDefaultRuns;
  // A campaign that an earlier release has begun keeps its length.
  const SavedCampaign saved = saved_campaign(command.campaign);
  return saved.engine.empty() || saved.engine == kEngineVersion ? kDefaultCustomRuns : kDefaultRuns;
}

FuzzJob::FuzzJob(FuzzCommand& parsed, Printer& to) : JobOf(parsed, to) {
  settle_options();
  if (command.campaign.report.empty()) {
    bind({.campaigns = {command.campaign.resume}});
    for (const std::string& path : command.paths) note_input(path);  // before --junit is opened
    command.is_resumable = true;
    end_.emplace(*this, command);
  } else {
    load_shard();
  }
  ready_.emplace();
  catch_interrupts();
  loaded_ = api::load_campaign(registry, command.paths, command.scenario.request,
                               command.scenario.inputs, command.campaign, warn);
  if (command.series.runs == 0 && !command.series.time) command.campaign.runs = default_runs();
  loaded_.has_random_seed = command.seed.is_random;
  sets_own_checkpoint_ = true;  // workers do the search, which may have taken hours
  loaded_.after_search = [this] { checkpoint(); };
}

// An undecided campaign may have no failed run. Its scenario's own seed then stands for all.
std::optional<FailedSeed> first_failed_seed(const api::FuzzOutcome& outcome) {
  if (outcome.campaign.scenarios.empty()) return std::nullopt;
  const std::vector<DistinctFailure>& failures = outcome.campaign.scenarios.front().failures;
  if (!failures.empty()) {
    const RunSummary& run = failures.front().first;
    return FailedSeed{run.seed(), run.violations, run.evidence.fault_kinds.contains("loss")};
  }
  if (outcome.status != api::Status::undecided) return std::nullopt;
  return FailedSeed{outcome.scenarios.front().scenario.seed};
}

Report FuzzJob::execute() {
  const api::FuzzOutcome outcome = run();
  const ScenarioRequest& request = command.scenario.request;
  Report out = end_ ? end_->report_on(outcome)
                    : shard_report(*this, outcome, command.campaign, shard_variables_);
  if (const std::optional<FailedSeed> first = end_ ? first_failed_seed(outcome) : std::nullopt) {
    out.document->blocks +=
        configuration_rows(*this, {command.paths.front(), request, command.scenario.inputs},
                           outcome.scenarios.front().scenario, *first);
  }
  for (const CampaignScenario& each : outcome.scenarios) {
    if (end_ && each.scenario.story)
      out.add(warnings_about(each.scenario, each.scenario.story->warnings));
  }
  for (size_t i = 0; i < outcome.campaign.scenarios.size(); ++i) {
    if (outcome.scenarios[i].has_options != outcome.scenarios[0].has_options) continue;
    out.add(fault_warnings(registry, request.selected_faults(), outcome.scenarios[i].scenario,
                           conclude(outcome.campaign.scenarios[i]), outcome.scenarios.size() > 1));
  }
  if (!end_ && !outcome.campaign.trouble.empty())
    output_errors.all.emplace_back("--report", Problem{"", outcome.campaign.trouble, "", ""});
  for (const CampaignScenario& each : outcome.scenarios) {
    if (end_ && out.status == 0 && each.role == ScenarioRole::main)
      out.add(undetected_mutant_warnings(registry, each.scenario, request));
  }
  return out;
}

}  // namespace

void add_fuzz_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<FuzzJob>("fuzz", "Run many seeds, and save each distinct failure");
  verb.footer(kFuzzExamples);
  command.calls_handlers = true;
  CampaignOptions& campaign = command.campaign;
  verb.add_option("SCENARIO", command.paths,
                  "stories or other scenario files, or names such as raft or raft/put_crash_get")
      ->required()
      ->option_text("FILE...");
  add_setting_options(verb, command.scenario.request);
  add_fault_options(verb, command.scenario.request);
  add_input_option(verb, command.scenario.inputs);
  verb.add_option("--runs", command.series.runs,
                  "runs of each scenario or main swarm; default: 1000 (4000 for your C++ protocol, "
                  "100 for programs), or as many as --time allows")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000'000}))
      ->option_text("N");
  add_seed_option(verb, command, "1; each further run uses the next seed");
  add_seeds_and_time_options(verb, command.series);
  verb.add_option("--strategy", campaign.strategy,
                  "a search strategy other than the default (see `ordain list strategies`)")
      ->option_text("NAME");
  add_jobs_option(verb, campaign.workers.jobs);
  verb.add_flag("--verify", campaign.verifies_all, "check the determinism of every run");
  verb.add_flag("--until-failure", campaign.until_failure,
                "stop each scenario or system at its first violation");
  verb.add_option("--resume", campaign.resume, "save progress in this file, and resume from it")
      ->option_text("FILE");
  verb.add_option("--shard", command.shard,
                  "run part K of N, counted from 0; K, or both, can come from the variables of "
                  "Slurm, MPI, Kubernetes or CI")
      ->option_text("K/N");
  verb.add_option("--report", campaign.report,
                  "FILE.html: write the result as a page; in a shard, the file or folder of its "
                  "report for `merge`")
      ->option_text("FILE");
  add_time(verb, "--run-time", command.run_time,
           "CPU time after which a run is abandoned; default: 60s (10m for programs)");
  verb.add_option("--run-memory", command.memory_mb,
                  "memory limit for a run; default: 2048, or less in a smaller cgroup")
      ->check(CLI::Range(uint64_t{64}, uint64_t{1} << 20))
      ->option_text("MB");
  add_program_options(verb, command.program);
  add_end_options(verb, command);
}

}  // namespace ordain::cli
