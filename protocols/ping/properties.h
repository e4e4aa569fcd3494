// What ping must keep: one property of each kind. They see facts only, never a server's state.
#pragma once

#include <map>
#include <set>
#include <tuple>

#include "protocols/ping/ping.h"
#include "sim/check/hears.h"

namespace ordain::ping {

struct AnswersArePrompted : Hears<AnswersArePrompted, Sent, Heard> {
  static constexpr PropertyText kText{
      "answers_are_prompted", "every pong matches a ping that was sent in the round that it names"};
  void on(const Sent& sent, const FactEvent& at, Report&);
  void on(const Heard& heard, const FactEvent& at, Report& report);

  std::set<std::tuple<NodeId, NodeId, uint64_t>> asked;  // by, to, round
};

// A scenario where this never happens tests no retry.
struct SomeoneRetried : Hears<SomeoneRetried, Sent> {
  static constexpr PropertyText kText{"someone_retried", "a server retransmitted a ping",
                                      PropertyKind::sometimes};
  void on(const Sent& sent, const FactEvent&, Report& report);
  bool encode(Encoder&) const override { return false; }  // all that it heard stands for it
};

// Of those that are still required, each since it was last started.
struct EveryoneIsHeard : Hears<EveryoneIsHeard, Heard> {
  static constexpr PropertyText kText{"everyone_is_heard",
                                      "every server has received a pong from every other server",
                                      PropertyKind::eventually};
  explicit EveryoneIsHeard(uint32_t count);
  void on(const Heard& heard, const FactEvent& at, Report&);
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& place, Report& report) override;
  void on_heal(const std::vector<NodeId>& core) override;
  std::string pending() const override;

  uint32_t servers;
  std::vector<NodeId> required;
  std::map<NodeId, std::set<NodeId>> heard_by;
};

}  // namespace ordain::ping
