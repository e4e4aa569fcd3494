// Injects faults right after facts. Many bugs need a fault in the few milliseconds between a rare
// event, such as an election or a change of members, and its acknowledgement. A fault at a random
// time seldom lands there.
//
// An aim is a kind of fact, one report of it, and one of the scenario's own fault rules. All kinds
// are equally likely, which favours the rare ones. The strategy knows nothing about the protocol.
// It learns how often each kind is reported, but it aims from the first run on.
// Some runs also aim at rare kinds of step, which need no facts (step_aims.h).
//
// Runs also differ in their length, the size of their cluster, how many of the swarm's kinds of
// fault they enable and how harshly, and in late copies of messages (late_copies.h). These
// variations need no facts. Some runs aim their late copies at facts (echoes.h), and some have
// clients that keep reading during an outage (default_ranges.h). Others replace the default swarm
// by one of its variants (variants.h), or read the workload's keys after healing (served_keys.h).
#pragma once

#include <optional>

#include "sim/explore/strategy/aimed_faults.h"
#include "sim/explore/strategy/echoes.h"
#include "sim/explore/strategy/late_copies.h"
#include "sim/explore/strategy/strategy.h"
#include "sim/scenario/swarm/variants.h"

namespace ordain {

class Aimed final : public SearchStrategy {
 public:
  // One run in `plain_every` is left to its seed, beginning with the first; 0: none is.
  explicit Aimed(uint64_t plain_every = 0) : plain_every_(plain_every) {}

  void begin(RunStart& start) override;
  AimedFaults* aim(const Scenario& scenario, const Registry& registry) override;
  bool answer(const Site& site, uint64_t bound, uint64_t& value) override;
  bool answers_after_start() const override { return copies_ && !echoes_; }
  std::vector<std::string> workload(const Scenario& scenario,
                                    const Registry& registry) const override;
  Echoes* echoes() override { return echoes_ ? &*echoes_ : nullptr; }
  void learn(const Learned& learned) override;
  std::vector<uint64_t> plan() const override;

 private:
  void choose_kind_of_run(const RunStart& start);
  bool answer_swarm(const Site& site, uint64_t bound, uint64_t& value) const;
  bool enables(uint32_t kind, bool drawn) const;
  bool is_enabled(const FaultSource& source, const Scenario& scenario) const;

  uint64_t plain_every_;
  std::vector<uint64_t> most_reports_;  // in one run, by kind of fact
  // Of the run begun last:
  uint64_t key_ = 0;
  std::shared_ptr<StrategyTape> tape_ = std::make_shared<StrategyTape>();
  bool plain_ = false;
  bool wants_echoes_ = false, wants_readers_ = false, serves_keys_ = false;
  std::optional<default_swarm::Variant> variant_;
  int64_t divisor_ = 1;            // of its duration
  bool harshest_ = false;          // the swarm's settings are at the ends of their ranges
  bool favours_progress_ = false;  // false for programs, and under the rules of older engines
  bool lossless_ = false;  // the swarm's rates of loss, corruption, stalls and bit rot are off
  bool drifts_ = false;    // clocks drift as much as the swarm allows
  const RunSetting* setting_ = nullptr;
  std::optional<AimedFaults> faults_;
  std::optional<LateCopies> copies_;
  std::optional<Echoes> echoes_;  // they take the place of the copies that `copies_` would sample
  const Scenario* undrawn_ = nullptr;  // as it was before the swarm's draw
  bool is_long_ = false;
};

}  // namespace ordain
