// One run of a campaign, in the worker: with its strategy, and again to see that it stays the same.
#pragma once

#include <tuple>

#include "sim/explore/campaign/run_summary.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// The last two belong to the main scenario before them (system_campaign.h).
enum class ScenarioRole : uint8_t { main, further_swarm, mutant_scenario };

namespace detail {
// What the command has shown about a scenario. A shard's report keeps it for `merge`.
struct CampaignScope {
  bool is_whole_system = false;  // it is the main swarm of a system with all of its scenarios
  bool has_options =
      false;  // such as --set or --mutant, which change only the swarms that they fit
  std::string size_advice{};  // see sim/scenario/swarm/cluster_size.h
  std::string saved_text{};   // in the header of an earlier engine's campaign; otherwise empty
};
}  // namespace detail

struct CampaignScenario {
  Scenario scenario;
  std::string path;
  std::string arguments{};  // with which `run` loads it, quoted for a shell; empty if unknown
  bool is_as_given = true;  // false: it was adapted to a campaign that an earlier engine began
  ScenarioRole role = ScenarioRole::main;
  detail::CampaignScope detail{};
};

// Keeps `auto& [scenario, path] = ...` valid, whatever further members the struct has.
template <size_t kIndex, class Self>
requires std::is_same_v<std::remove_cvref_t<Self>, CampaignScenario>
auto&& get(Self&& self) {
  return std::get<kIndex>(
      std::forward_as_tuple(std::forward<Self>(self).scenario, std::forward<Self>(self).path));
}

// One passing run in so many is verified too; a failing one always is.
inline constexpr uint64_t kVerifyEach = 100;

struct RunWatch;  // watched_run.h

struct RunOrder {
  const Scenario& scenario;
  const Registry& registry;
  SearchStrategy& strategy;
  uint64_t index = 0;
  uint64_t seed = 0;
  bool verifies_violation = true;  // false: the caller verifies it, after saving it
  bool always_verifies = false;
  const StrategyEntry* entry = nullptr;  // the row of `strategy`; null: the run gets no token
  StrategyTape tape{};
  const RunWatch* watch = nullptr;  // for run_one()
  bool needs_token = false;  // even without choices, because a number selects another scenario
};

// Runs with the strategy. A run that fails, and one in kVerifyEach others, is run again with what
// the strategy answered as overrides and without the strategy, and has to be the same.
RunSummary run_one(const RunOrder& order);

// Returns the run's token without running it. Requires RunOrder::entry.
std::string token_of_run(const RunOrder& order, const std::optional<WorkerLimits>& limits);

// The seed that the strategy gives to the run.
uint64_t seed_of_run(const RunOrder& order);

// How the strategy changes the scenario before the run (RunSummary::settings).
std::vector<std::string> settings_of_run(const RunOrder& order);

// Calls `note` with each answer of the strategy that differs from what was drawn, as it is given:
// for a run that no process survives.
void note_answers(const RunOrder& order, const std::function<void(const Site&, uint64_t)>& note);

// The scenario of a failing run: stands alone, with the seed, the answers as overrides and a
// `repro` object, about the violation with this fingerprint or else the first. One that took its
// process along is replayed within the same limits.
Value make_campaign_repro(const Scenario& scenario, const Registry& registry,
                          const RunSummary& summary, uint64_t fingerprint = 0,
                          const WorkerLimits& limits = {});

}  // namespace ordain

template <>
struct std::tuple_size<ordain::CampaignScenario> : integral_constant<size_t, 2> {};
template <size_t kIndex>
struct std::tuple_element<kIndex, ordain::CampaignScenario>
    : tuple_element<kIndex, pair<ordain::Scenario, string>> {};
