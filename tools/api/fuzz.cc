#include <ordain/fuzz.h>

#include <algorithm>
#include <optional>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/campaign_header.h"
#include "sim/explore/campaign/required_coverage.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/run/engine_version.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/lone_command.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/swarm/cluster_size.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/requests.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/api/saved_scenarios.h"
#include "tools/api/series_warnings.h"
#include "tools/api/system_scenarios.h"
#include "tools/api/tested_program.h"
#include "tools/api/whole_system.h"
#include "tools/api/with_seed.h"
#include "tools/files/input_origins.h"
#include "tools/files/path_claims.h"
#include "tools/files/portable_scenario.h"
#include "tools/files/report_folder.h"
#include "tools/files/typed_command.h"

namespace ordain::api {
namespace {

using Scenarios = std::vector<CampaignScenario>;

// Throws one InputError with every error of every file.
Scenarios read_scenarios(const Registry& registry, const std::vector<std::string>& paths,
                         const ScenarioRequest& request, const std::vector<std::string>& inputs,
                         Decoding decoding, const Warn& warn) {
  GivenInputs given(registry, inputs, warn, decoding);
  Scenarios out;
  std::vector<Problem> problems;
  std::string guide;
  for (const std::string& path : paths) {
    try {
      CampaignScenario& main =
          out.emplace_back(CampaignScenario{given.load_file(path, request), path});
      if (!is_transient_path(path)) {
        main.arguments = shell_word(replaced_word(registry, path, request.replaced_folder)) +
                         shell_text(request_arguments(request, inputs));
      }
      main.is_as_given = decoding == Decoding::text;
      prepare_groups(main.scenario, registry);
      main.is_whole_system = whole_system_called(registry, path) != nullptr;
      main.has_options = changes_scenario(request) || !inputs.empty();
      main.size_advice = size_advice(main.scenario, registry);
      Scenarios further =
          further_scenarios(registry, path, request, main.scenario, !inputs.empty(), warn);
      std::move(further.begin(), further.end(), std::back_inserter(out));
    } catch (const InputError& error) {
      if (guide.empty()) guide = guide_of(error);
      for (Problem problem : error.problems()) {
        problem.place = error.source() +
                        (error.source().empty() || problem.place.empty() ? "" : ":") +
                        problem.place;
        problems.push_back(std::move(problem));
      }
    }
  }
  if (!problems.empty()) throw ScenarioError("", std::move(problems), guide);
  given.check_all_used();
  return out;
}

SavedCampaign find_saved_campaign(CampaignOptions options) {
  try {
    options.peer_report = peer_report_of(options.report);
    return saved_campaign(options);
  } catch (const InputError&) {  // run_campaign() refuses the file
    return {};
  }
}

const std::string& campaign_file(const CampaignOptions& options) {
  return options.report.empty() ? options.resume : options.report;
}

// Returns the scenarios of a command that is refused or differs today, if an earlier engine has
// begun its campaign. That keeps its runs as a token does, and its rules only if it needs them.
std::optional<Scenarios> read_as_older(const Registry& registry,
                                       const std::vector<std::string>& paths,
                                       ScenarioRequest request,
                                       const std::vector<std::string>& inputs,
                                       const CampaignOptions& options, const Warn& warn) {
  const SavedCampaign saved = find_saved_campaign(options);
  if (saved.scenarios.empty() || !saved.rules().are_old()) return std::nullopt;
  request.is_for_token = true;
  for (const char* folder : kReplacedFolders) {
    request.replaced_folder = folder;
    for (const ScenarioRequest& each : {request, with_rules(request, saved.rules())}) {
      try {
        Scenarios out = read_scenarios(registry, paths, each, inputs, Decoding::text, warn);
        if (saved_scenarios(registry, campaign_file(options), saved, out)) return out;
      } catch (const InputError&) {  // the caller reports today's error
      }
    }
  }
  return std::nullopt;
}

// If the file is that of another command, the scenarios stay, and run_campaign() refuses it.
void continue_saved_campaign(const Registry& registry, LoadedCampaign& loaded,
                             CampaignOptions& options) {
  const SavedCampaign saved = find_saved_campaign(options);
  if (loaded.has_random_seed && saved.first_seed) options.first_seed = *saved.first_seed;
  if (saved.scenarios.empty() || saved.engine == kEngineVersion) return;
  refuse_newer_engine(campaign_file(options), saved.engine);
  const std::string& file = campaign_file(options);
  std::optional<Scenarios> found = saved_scenarios(registry, file, saved, loaded.scenarios);
  for (const auto& read : loaded.older_readings) {
    try {
      if (!found) found = saved_scenarios(registry, file, saved, read());
    } catch (const InputError&) {  // the command cannot have been read in this way
    }
  }
  if (found) loaded.scenarios = std::move(*found);
}

std::string slow_run_text(const ordain::detail::SlowRun& slow, const std::string& verb) {
  return "seed " + slow.seed + " " + verb + " run for " +
         std::to_string(slow.time.ns / seconds(1).ns) + " s";
}

void warn_of_slow_run(const ordain::detail::SlowRun& slow, const Scenario& scenario,
                      const Warn& warn) {
  warn({slow_run_text(slow, "had") + " when it was interrupted, and the others took " +
        format_seconds(slow.usual_time.ns) + " on average. It may hang; repeat it with " +
        "--seed " + slow.seed +
        (is_lone_command(scenario)
             ? ", and give the test a short timeout, as in `go test -timeout 20s`"
             : "")});
}

CampaignOutcome run_or_continue(const Registry& registry, const Scenarios& scenarios,
                                const FuzzOptions& options, EarlyRepros& early) {
  CampaignOptions campaign = options.campaign;
  const std::string saved_in = campaign_file(campaign);
  campaign.saved_text = [&](const Value& tree) { return portable_text(tree, saved_in); };
  campaign.peer_report = peer_report_of(campaign.report);
  campaign.stop = [&] { return options.control.stopped(); };
  ordain::detail::SlowRun slow;
  campaign.progress = [&](const CampaignProgress& at) {
    slow = at.slow_run;
    const std::string note =  // one line has no room for both
        slow.seed.empty() ? count(at.failures, "distinct failure") : slow_run_text(slow, "has");
    options.control.report({"runs", at.runs, at.of, note});
  };
  campaign.on_failure = [&](size_t scenario, const DistinctFailure& failure) {
    if (campaign.report.empty()) early.save(scenarios, scenario, failure);
  };
  campaign.verifies_programs = false;  // save_failures() does
  const Warn& warn = options.control.warn;
  for (const CampaignScenario& each : scenarios) warn_of_fixed_timing(each.scenario, warn);
  std::vector<VerdictReason> doubts;
  if (!saved_in.empty()) {
    const TestedProgram program(registry, scenarios, campaign, options.control);
    campaign.identify_program = [program, &saved_in, &doubts, &warn,
                                 engine = find_saved_campaign(campaign).engine](
                                    const ProgramHashes* saved) {
      if (saved != nullptr && program.is_upgraded_since(*saved, engine)) {
        doubts.push_back({VerdictRule::limits,
                          saved_in + " is from before an upgrade of Ordain, so your protocol may "
                                     "have changed too; remove it and run `fuzz` again"});
      } else if (saved != nullptr) {
        program.require_same(saved_in, *saved, doubts, warn);
      }
      return program.hashes();
    };
  }
  CampaignOutcome out = run_campaign(scenarios, registry, campaign);
  if (out.interrupted && !slow.seed.empty())
    warn_of_slow_run(slow, scenarios.front().scenario, warn);
  for (const VerdictReason& doubt : doubts) object_to_pass(out.scenarios.front(), doubt);
  return out;
}

// The rules that judge all runs of a campaign together are for `merge`.
Conclusion conclude_shard(const CampaignOutcome& shard) {
  CampaignOutcome runs{{}, shard.interrupted, ""};
  for (const ScenarioOutcome& each : shard.scenarios) {
    const auto waits = [&](const DistinctFailure& one) { return is_incidental(one, each); };
    if (each.nondeterministic.empty() &&
        std::all_of(each.failures.begin(), each.failures.end(), waits))
      continue;
    ScenarioOutcome& own = runs.scenarios.emplace_back(each);
    own.objections.clear();
    own.evidence = {};
  }
  return conclude(runs);
}

void conclude_campaign(const Registry& registry, ReproOptions repros, const Control& control,
                       Duration time, FuzzOutcome& out) {
  repros.workers = out.options.workers;
  repros.strategy = out.options.strategy;
  if (out.options.report.empty()) {
    check_coverage(out.scenarios, registry, out.campaign, out.options.strategy);
    drop_unused_scenarios(out.scenarios, out.campaign);
    control.report({"failures", 0, 0, repros.shrink ? "verifying and shrinking" : "verifying"});
    out.failures = save_failures(out.scenarios, registry, out.campaign, repros, control,
                                 limit_after_runs(time, repros, out.campaign.wall_ms));
  }
  set_seed_commands(registry, out);
  out.campaign.interrupted |= control.stopped();
  set_conclusion(
      out, out.options.report.empty() ? conclude(out.campaign) : conclude_shard(out.campaign));
  out.warnings = unhandled_in_runs(out.conclusion.evidence);
}

}  // namespace

void require_valid(const CampaignOptions& campaign) {
  if (campaign.runs != 0) seeds_of_runs(campaign.first_seed, campaign.runs);
  if (find_strategy(campaign.strategy) != nullptr) return;
  std::vector<std::string> names;
  for (const StrategyEntry& entry : strategies()) names.emplace_back(entry.name);
  throw InputError("--strategy",
                   Problem{"", "there is no strategy \"" + campaign.strategy + "\"",
                           "one of: " + join(names, ", "), did_you_mean(campaign.strategy, names)});
}

FuzzOutcome fuzz(const Registry& registry, const Scenario& scenario, const FuzzOptions& options) {
  const PathClaimScope claims;
  note_input(scenario.source);
  return fuzz_loaded(registry, {{{scenario, scenario.source}}}, options);
}

FuzzOutcome fuzz(const Registry& registry, const std::vector<std::string>& paths,
                 const LoadOptions& load, const FuzzOptions& options) {
  const PathClaimScope claims;
  return fuzz_loaded(registry,
                     load_campaign(registry, paths, {parse_settings(load.settings)}, load.inputs,
                                   options.campaign, load.warn),
                     options);
}

LoadedCampaign load_campaign(const Registry& registry, const std::vector<std::string>& paths,
                             const ScenarioRequest& request, const std::vector<std::string>& inputs,
                             const CampaignOptions& options, const Warn& warn) try {
  LoadedCampaign out{read_scenarios(registry, paths, request, inputs, Decoding::text, warn)};
  const auto add_reading = [&](const char* folder, Decoding decoding) {
    ScenarioRequest older = request;
    older.replaced_folder = folder;
    out.older_readings.emplace_back([=, &registry] {
      return read_scenarios(registry, paths, older, inputs, decoding, ignore_warning);
    });
  };
  add_reading("", Decoding::none);  // an engine up to 0.4 read the raw bytes of its inputs
  for (const char* folder : kReplacedFolders) add_reading(folder, Decoding::text);
  return out;
} catch (const InputError&) {
  std::optional<Scenarios> older = read_as_older(registry, paths, request, inputs, options, warn);
  if (!older) throw;
  return {std::move(*older)};
}

FuzzOutcome fuzz_loaded(const Registry& registry, LoadedCampaign loaded, FuzzOptions options) {
  continue_saved_campaign(registry, loaded, options.campaign);
  require_system_files(registry, loaded.scenarios);
  const CampaignOptions& campaign = options.campaign;
  require_valid(campaign);
  if (!campaign.report.empty()) claim_output("--report", campaign.report);
  if (!campaign.resume.empty()) claim_output("--resume", campaign.resume);
  std::optional<ReproFolder> folder;
  if (campaign.report.empty()) folder.emplace(options.repros.folder);
  FuzzOutcome out{{}, std::move(loaded.scenarios), campaign, {}, {}};
  ReproOptions repros = options.repros;
  repros.workers = campaign.workers;
  repros.strategy = campaign.strategy;
  EarlyRepros early(registry, std::move(repros), options.control.warn);
  std::vector<ordain::detail::SingleRun> single_runs;
  if (campaign.report.empty())
    single_runs = run_single_scenarios(registry, out.scenarios, campaign.workers, options.control);
  for (const ordain::detail::SingleRun& run : single_runs) {
    if (loaded.on_unexpected && !run.conclusion.passed()) loaded.on_unexpected(run);
  }
  out.campaign = run_or_continue(registry, out.scenarios, options, early);
  out.campaign.single_runs = std::move(single_runs);
  early.remove_uncited(out.campaign);
  out.options.strategy = out.campaign.strategy;
  out.options.first_run = nullptr;
  if (loaded.after_search) loaded.after_search();
  conclude_campaign(registry, options.repros, options.control, campaign.time, out);
  return out;
}

FuzzOutcome merge(const Registry& registry, const std::vector<std::string>& paths,
                  const MergeOptions& options) {
  const PathClaimScope claims;
  GivenInputs given(registry, options.inputs);
  const auto load_reported = [&](const std::string& text, const std::string& path,
                                 const std::string& report) {
    Scenario out = given.load_reported(text, path, report);
    prepare_groups(out, registry);
    return out;
  };
  MergedCampaign merged = merge_shards(find_shard_reports(paths), registry, load_reported);
  given.check_all_used();
  require_system_files(registry, merged.scenarios);
  const TestedProgram program(registry, merged.scenarios, merged.options, options.control);
  std::vector<VerdictReason> doubts;
  // The verdict is about the program that the shards ran, so an upgrade does not void it.
  for (const auto& [file, saved] : merged.programs) {
    if (!program.is_upgraded_since(saved, merged.engine))
      program.require_same(file, saved, doubts, options.control.warn);
  }
  if (!doubts.empty()) object_to_pass(merged.outcome.scenarios.front(), doubts.front());
  merged.options.workers.jobs = options.jobs;
  merged.options.report.clear();
  const ReproFolder folder(options.repros.folder);
  FuzzOutcome out{
      {}, std::move(merged.scenarios), std::move(merged.options), std::move(merged.outcome), {}};
  out.campaign.single_runs =
      run_single_scenarios(registry, out.scenarios, out.options.workers, options.control);
  conclude_campaign(registry, options.repros, options.control, {}, out);
  return out;
}

}  // namespace ordain::api
