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
    to_learn.clear();
    block = Tally(scenario);
  }

  uint64_t number;  // of the campaign's scenarios
  const CampaignScenario& given;
  const Scenario& scenario;
  Tally tally;
  const StrategyEntry& entry;
  SystemRange system;
  uint64_t runs = 0;  // at most; 0: without limit
  uint64_t next = 0;  // run
  bool done = false;
  bool has_gap = false;  // the campaign was stopped, and a run before others had no time to end
  std::set<uint64_t> reported;                   // blocks, by their numbers
  std::set<std::pair<Verdict, uint64_t>> found;  // fingerprints, also of runs not yet counted
  std::map<uint64_t, std::string> abandoned;     // the values of --seed, by run
  // Of the current block:
  std::unique_ptr<SearchStrategy> strategy;
  KnownStates seen;  // by any run
  Tally block{scenario};
  int64_t block_ms = 0;
  std::vector<Learned> to_learn;  // of the current batch
};

inline bool is_last_resort(const ScenarioTrack& track) {
  return track.given.role == ScenarioRole::mutant_scenario;
}

}  // namespace ordain
