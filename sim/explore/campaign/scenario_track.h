// The state of one scenario while its campaign runs.
#pragma once

#include <map>
#include <memory>
#include <set>

#include "sim/explore/campaign/system_campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/strategy/coverage.h"

namespace ordain {

struct ScenarioTrack {
  ScenarioTrack(uint64_t nth, const CampaignScenario& of, const StrategyEntry& by)
      : number(nth), given(of), scenario(of.scenario), tally(of.scenario), entry(by) {
    begin_block();
  }

  // What was learned in one block is not known in the next.
  void begin_block() {
    strategy = entry.make();
    seen = {};
    learned.clear();
    taught = 0;
    block = Tally(scenario);
  }

  // Strategies learn at the ends of batches: what they learn in one must not depend on whether it
  // was interrupted.
  void learn(Learned run) {
    if (!strategy->learns()) return;
    for (const Covered& covered : run.coverage) seen.add(covered.state);
    const uint64_t index = learned.emplace_back(std::move(run)).index;
    if (index + 1 != batch_end(index)) return;
    for (; taught < learned.size(); ++taught) strategy->learn(learned[taught]);
  }

  // The campaign was stopped, and a run before others had no time to end.
  bool has_gap() const { return !before_gap.empty(); }

  uint64_t number;  // of the campaign's scenarios
  const CampaignScenario& given;
  const Scenario& scenario;
  Tally tally;
  const StrategyEntry& entry;
  SystemRange system;
  uint64_t runs = 0;  // at most; 0: without limit
  uint64_t next = 0;  // run
  bool done = false;
  std::string before_gap;  // the result of encode_track(), from which a resumed campaign goes on
  std::map<uint64_t, uint64_t> storms;           // by the number of each ended block that has any
  std::set<uint64_t> reported;                   // blocks, by their numbers
  std::set<std::pair<Verdict, uint64_t>> found;  // fingerprints, also of runs not yet counted
  std::map<uint64_t, std::string> abandoned;     // the values of --seed, by run
  // Of the current block:
  std::unique_ptr<SearchStrategy> strategy;
  KnownStates seen;  // by any run
  Tally block{scenario};
  int64_t block_ms = 0;
  std::vector<Learned> learned;
  size_t taught = 0;  // how many of them the strategy knows
};

inline bool is_last_resort(const ScenarioTrack& track) {
  return track.given.role == ScenarioRole::mutant_scenario;
}

}  // namespace ordain
