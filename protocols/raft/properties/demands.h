// What a scenario may demand of the time before healing, beyond safety ("demand" in Raft's
// configuration; protocols/kv/available.h says why).
#pragma once

#include "protocols/kv/available.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct Available
    : kv::AvailableTo<Available, BecameCandidate, AskedForPreVotes, Elected, SteppedDown> {
  explicit Available(const Setting& setting) : AvailableTo(setting.config->demand.max_outage) {}
  BOOST_DESCRIBE_CLASS(Available, (), (outage), (), ())
};

struct LeaderStable : Hears<LeaderStable, Elected> {
  static constexpr PropertyText kText{"leader_stable",
                                      "at most demand/max_leaders leaders are elected"};
  explicit LeaderStable(const Setting& setting) : most(setting.config->demand.max_leaders) {}
  std::vector<const FactType*> facts() const override;
  bool asks_for_progress() const override { return most > 0; }
  bool measures_time() const override { return asks_for_progress(); }
  void on(const Elected&, const FactEvent& at, Report& report);
  void on_heal(const std::vector<NodeId>&) override { healed = true; }

  uint32_t most;
  bool healed = false;
  uint32_t elected = 0;
  BOOST_DESCRIBE_CLASS(LeaderStable, (), (healed, elected), (), ())
};

}  // namespace ordain::raft
