// PreVote and stickiness protect a working leader only if the leader itself follows their rule:
// with three servers, its vote alone elects a candidate (thesis, 4.2.3 and 9.6).
#pragma once

#include "protocols/raft/facts.h"
#include "protocols/raft/properties/setting.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

class LeaderStickiness : public Hears<LeaderStickiness, LeaderYielded> {
 public:
  static constexpr PropertyText kText{
      "leader_stickiness",
      "with PreVote or stickiness, a leader in contact with a quorum supports no other candidate",
      PropertyKind::always};
  explicit LeaderStickiness(const Setting& setting) : timeout_(setting.config->election_low) {}
  bool encode(Encoder& /*out*/) const override { return true; }  // it has no state

  void on(const LeaderYielded& yielded, const FactEvent& at, Report& report) {
    // A negative time means that the leader's clock was set back.
    if (yielded.silence < Duration{} || yielded.silence >= timeout_) return;
    report.violated(name(),
                    "the leader " + name_of(at.node) + " supported the candidate " +
                        name_of(yielded.candidate) +
                        ", although a quorum had replied within the minimum election timeout of " +
                        format_duration(timeout_),
                    at);
  }

 private:
  Duration timeout_;
};

}  // namespace ordain::raft
