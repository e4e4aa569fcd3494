// A search strategy: who answers the choices of a campaign's runs in place of the generator.
//
//   begin(start)        a run begins
//   workload(...)       its settings are drawn, and the strategy may change its clients or swarm
//   aim(scenario, ...)  the strategy may add faults to it
//   answer(site, ...)   one of its choices is to be made (from sim/core/choice.h)
//   learn(learned)      what came of a run, told in the order of the campaign's runs
//
// It keeps to what the scenario allows: a delay stays within the link's distribution, any other
// value within its bound. Once the run heals nobody asks it any more. A run is a function of the
// strategy's state when it begins, its number and its seed; that state changes in `learn` alone, so
// that runs of one batch may go on at the same time, in processes that are copies of this one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/explore/campaign/run_summary.h"
#include "sim/explore/strategy/strategy_tape.h"
#include "sim/run/run_spec.h"

namespace ordain {

class AimedFaults;
class Echoes;
class Network;
class Registry;
struct Scenario;

// What the run's seed has made of the scenario.
struct RunSetting {
  uint32_t servers = 0;  // choices of nodes beyond are the clients'
  NetworkConfig network;
  const Network* started_network =
      nullptr;  // with the faults in force, once the nodes have started
};

// A run that is about to begin.
struct RunStart {
  uint64_t index = 0;                   // of the campaign's runs, from 0
  uint64_t seed = 0;                    // begin() may exchange it
  const RunSetting* setting = nullptr;  // complete when the first choice is asked for
  const Scenario* scenario = nullptr;   // before its ranges are drawn
  // Every use of `index` or of learned state must pass through it, in begin() or aim().
  std::shared_ptr<StrategyTape> tape = std::make_shared<StrategyTape>();
};

class SearchStrategy : public Strategy {
 public:
  virtual void begin(RunStart& start) = 0;
  virtual void learn(const Learned&) {}
  virtual bool learns() const { return true; }  // false: learn() does nothing
  // Whether it wants to be told, in the run begun last, of each message that reaches its receiver:
  // what that node sends next is caused by it.
  virtual bool wants_deliveries() const { return false; }
  virtual void delivered(NodeId /*from*/, NodeId /*to*/, uint64_t /*n of the link*/) {}
  // Whether it wants to be told which abstract states a run covers.
  virtual bool wants_coverage() const { return false; }
  // What it needs to know later about the run begun last, when it learns what came of it.
  virtual std::vector<uint64_t> plan() const { return {}; }
  // Returns the faults that it adds to the run begun last (aimed_faults.h), or null. It owns them
  // until the next run begins. `scenario` has the seed's settings, and outlives the run.
  virtual AimedFaults* aim(const Scenario& /*scenario*/, const Registry& /*registry*/) {
    return nullptr;
  }
  // If false, it is asked only until the nodes have started, and the run is faster.
  virtual bool answers_after_start() const { return true; }
  // Returns how it changes the clients or the swarm of the run begun last, as `--set` options.
  virtual std::vector<std::string> workload(const Scenario& /*scenario*/,
                                            const Registry& /*registry*/) const {
    return {};
  }
  // Returns what chooses that run's echoes (echoes.h), or null. It is valid as long as aim()'s.
  virtual Echoes* echoes() { return nullptr; }
};

struct StrategyEntry {
  const char* name;
  const char* about;
  std::unique_ptr<SearchStrategy> (*make)();
};

// All there are, the default first. A seed token has the number of its row.
const std::vector<StrategyEntry>& strategies();
const StrategyEntry* find_strategy(std::string_view name);

}  // namespace ordain
