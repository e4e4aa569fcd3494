// Checks a fix with a new campaign, which is several times as long as the failure took to find.
#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/inputs.h"
#include "sim/scenario/lone_command.h"
#include "sim/scenario/repro_origin.h"
#include "sim/scenario/request/stated_bounds.h"
#include "sim/scenario/swarm/drawn_story.h"
#include "tools/api/replay_steps.h"
#include "tools/api/run_steps.h"
#include "tools/api/save_failures.h"
#include "tools/api/with_seed.h"
#include "tools/files/path_claims.h"

namespace ordain::api {
namespace {

// The search has this many times the runs that one failure took. It then misses a bug that was
// seen k times with a chance of (1 + 10/k)^-k, whatever its rate: 9% for one, 3% for two, and
// 0.1% for ten. Halving the 9% would double every check.
constexpr uint64_t kSearchFactor = 10;

// A failure in the first runs may have been luck, so it counts as if these had passed before it.
// A run of servers takes seconds, and any other milliseconds.
constexpr uint64_t kLuckyRuns = 10, kLuckyRunsOfServers = 3;

// Without a count, the seed tells: a campaign numbers its seeds from 1, and its strategy changes
// only their upper half. A seed beyond the length of a campaign was chosen in another way.
uint64_t runs_without_count(const Scenario& found, bool of_programs, uint64_t lucky) {
  uint64_t seed = found.seed;
  if (const Value* from = found.tree.at_pointer("/repro/from"); from != nullptr && is_shrunk(found))
    seed = parse_u64(from->text.substr(from->text.rfind(' ') + 1)).value_or(1);  // "NAME, seed 7"
  const uint64_t number = seed & UINT32_MAX;
  return number <= (of_programs ? CampaignOptions{}.runs : kLongestCampaign)
             ? number
             : kSearchFactor * lucky;
}

CampaignOptions campaign_for(const Scenario& found, const std::optional<ReproSearch>& saved,
                             bool of_programs, const Repro& repro) {
  const uint64_t lucky = of_programs && !is_lone_command(found) ? kLuckyRunsOfServers : kLuckyRuns;
  const ReproSearch search =
      saved ? *saved : ReproSearch{runs_without_count(found, of_programs, lucky)};
  if (find_strategy(search.strategy) == nullptr) {
    throw InputError(found.source, Problem{"/repro/search/strategy", "this strategy is unknown", "",
                                           "`ordain list strategies` names them"});
  }
  CampaignOptions out;
  if (!is_shrunk(found)) out.strategy = search.strategy;
  out.runs = kSearchFactor * (search.runs + lucky) / search.failures;
  out.until_failure = !is_shrunk(found);             // another property must not end its search
  if (of_programs) out.workers.time = seconds(600);  // as in `ordain test`
  if (is_lost(repro)) out.workers = {1, repro.time, repro.memory};
  return out;
}

Scenario scenario_to_search(const Registry& registry, const Scenario& given, const Scenario& found,
                            const std::optional<ReproSearch>& saved, const Repro& repro) {
  const bool has_own = saved && saved->scenario;
  Value tree = has_own ? *saved->scenario : found.tree;
  tree.erase("expect");
  if (has_bounds(found) && !is_bound(repro.property, found.nodes))
    tree = without_bounds(std::move(tree));
  Scenario out = has_own ? load_like(registry, given, std::move(tree))
                         : read_scenario(std::move(tree), found.source, registry);
  out.expect = {};
  return out;
}

// Undoes what the shrinker has taken from a cluster and its workload.
Value with_usual_size(Value tree, const Scenario& shrunk) {
  constexpr uint64_t kUsualClients = 3;
  const Value* nodes = shrunk.tree.at_pointer("/repro/original/nodes");
  if (nodes != nullptr && tree.find("groups") == nullptr) tree.set("nodes", *nodes);
  Value* clients = tree.find("clients");
  Value* count = clients != nullptr ? clients->find("count") : nullptr;
  if (count != nullptr && parse_u64(count->text).value_or(0) < kUsualClients)
    *count = Value::number(kUsualClients);
  return tree;
}

// Returns the protocol, settings and mutants of a shrunk run under the default swarm, if they fit
// it.
std::optional<Scenario> default_swarm_of(const Registry& registry, const Scenario& shrunk) {
  Value own = Value::object();
  for (const char* key : {"name", "protocol", "nodes", "groups", "config", "configs", "mutants",
                          "clients", "inputs", "properties", "fault_semantics"}) {
    if (const Value* value = shrunk.tree.find(key)) own.set(key, *value);
  }
  if (Value* clients = own.find("clients")) {
    for (const char* key : {"only", "operations"}) clients->erase(key);
  }
  for (Value tree : {with_usual_size(own, shrunk), own}) {
    try {
      const std::optional<Value> swarm =
          shrunk.story
              ? swarm_of_actions(std::move(tree), *registry.find(shrunk.protocol), registry)
              : std::move(tree).with("swarm", Value::string("default"));
      if (swarm) return read_scenario(*swarm, shrunk.source, registry);
    } catch (const InputError&) {  // the settings may need the shrunk size
    }
  }
  return std::nullopt;
}

// Returns "" if it cannot be saved, which must not cost the verdict.
std::string save_search_failure(const Registry& registry, const CampaignScenario& scenario,
                                CampaignOutcome outcome, const DistinctFailure& failure,
                                const CampaignOptions& campaign, const ReplayOptions& how) {
  const std::string& folder = how.folder;
  if (folder.empty()) return "";
  outcome.scenarios.front().failures = {failure};
  ReproOptions options;
  options.folder = folder;
  options.workers = campaign.workers;
  options.strategy = campaign.strategy;
  try {
    const PathClaimScope claims;
    const ReproFolder made(folder);
    const auto saved = save_as_found({scenario}, registry, outcome, options, how.run.control.warn);
    return saved.empty() ? "" : saved.front().repro;
  } catch (const InputError&) {
    return "";
  }
}

// A violation comes first. As in a guessed schedule, an undecided run counts only if it has reached
// a limit, or has ended the search early. If `only` names a property, nothing else counts.
const DistinctFailure* deciding_failure(const ScenarioOutcome& tally, uint64_t planned,
                                        const std::string& only) {
  const DistinctFailure* out = nullptr;
  for (const DistinctFailure& failure : tally.failures) {
    if (!only.empty() && failure.violation.property != only) continue;
    if (!failure.is_undecided()) return &failure;
    if (tally.runs < planned || failure.first.undecided_by == VerdictRule::limits) out = &failure;
  }
  return out;
}

}  // namespace

bool search_for_failure(const Registry& registry, const Scenario& given, const Scenario& found,
                        const ReplayOptions& how, ReplayOutcome& out) {
  const Control& control = how.run.control;
  const std::optional<ReproSearch> saved = read_search(found);
  const bool of_programs = registry.find(found.protocol)->runs_programs;
  std::optional<Scenario> scenario;
  if (!is_shrunk(found)) {
    scenario = scenario_to_search(registry, given, found, saved, out.repro);
  } else if (!of_programs && !is_bound(out.repro.property, found.nodes)) {
    scenario = default_swarm_of(registry, found);
  }
  if (!scenario) return false;
  // The default swarm was not that run's own, so it may break what the run's scenario has spared.
  const std::string only = is_shrunk(found) ? out.repro.property : "";
  CampaignOptions campaign = campaign_for(found, saved, of_programs, out.repro);
  campaign.workers.jobs = how.jobs;
  campaign.stop = [&] { return control.stopped(); };
  campaign.progress = [&](const CampaignProgress& at) { control.report({"runs", at.runs, at.of}); };
  const CampaignScenario searched{std::move(*scenario), found.source};
  Value tree = searched.scenario.tree;
  for (const char* key : {"name", "about", "seed", "repro"}) tree.erase(key);
  const std::string key = campaign.strategy + only + write_value_inline(with_known_inputs(tree));
  if (how.passed_searches != nullptr && (*how.passed_searches)[key] >= campaign.runs) {
    out.searched_runs = (*how.passed_searches)[key];
    return true;
  }
  if (how.on_search) how.on_search();
  const CampaignOutcome outcome = run_campaign({searched}, registry, campaign);
  if (outcome.interrupted) throw Interrupted{};
  const ScenarioOutcome& tally = outcome.scenarios.front();
  out.searched_runs = tally.runs;
  for (const VerdictReason& reason : conclude(outcome).reasons) {
    if (reason.rule == VerdictRule::determinism || reason.rule == VerdictRule::property_input)
      add_reason(out, reason);
  }
  if (const DistinctFailure* failure = deciding_failure(tally, campaign.runs, only)) {
    const RunSummary& run = failure->first;
    FixTrial& trial = out.trials.emplace_back();
    trial.is_of_search = true;
    trial.verdict = run.verdict;
    trial.undecided = run.undecided;
    trial.repro = save_search_failure(registry, searched, outcome, *failure, campaign, how);
    note_violation(result_of(run), out);
    VerdictReason reason{failure->is_undecided() ? run.undecided_by : VerdictRule::properties,
                         failure->violation.reason, 1, run.seed()};
    if (trial.violation) reason.property = trial.violation->property;
    add_reason(out, reason);
  } else if (tally.runs < campaign.runs) {
    add_reason(out, {VerdictRule::limits, "the search ended after " + count(tally.runs, "run")});
  }
  if (how.passed_searches != nullptr && out.conclusion.passed())
    (*how.passed_searches)[key] = tally.runs;
  return true;
}

}  // namespace ordain::api
