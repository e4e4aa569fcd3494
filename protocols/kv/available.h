// A demand that a scenario may make of the time before healing: some operation is answered now and
// then. No protocol can promise it under all faults; a scenario asks for it where its own faults
// leave the protocol a way, to show that one configuration finds it and another does not.
#pragma once

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/check/hears.h"

namespace ordain::kv {

// Clients that wait while nobody is answered. While nothing is asked for nobody waits.
struct Outage {
  bool healed = false;
  std::set<std::pair<NodeId, uint64_t>> open;  // operations, by client and number
  std::optional<Time> since;                   // somebody waits, and nobody was answered
  Duration before{};                           // waited for what was given up, likewise
  BOOST_DESCRIBE_CLASS(Outage, (), (healed, open, since, before), (), ())

  void on_operation(const OpRecord& record);
  // The sentence, if it has lasted longer than this.
  std::string longer_than(Duration most, Time now) const;
};

// The property of a protocol, `struct Available : AvailableTo<Available, Facts...>`. An outage is
// noticed at the next thing that happens after the time is over, which is a client's next try at
// the latest. Any fact tells the time; these should be the ones that an outage is made of.
template <class P, class... Facts>
struct AvailableTo : Hears<P, Facts...> {
  static constexpr PropertyText kText{
      "available", "while operations are pending, no outage lasts longer than the scenario allows"};
  explicit AvailableTo(Duration demanded) : most(demanded) {}

  std::vector<const FactType*> facts() const override {
    if (!asks_for_progress()) return {};
    return Hears<P, Facts...>::facts();
  }
  void on(const auto&, const FactEvent& at, Report& report) {
    judge(at.event, at.time, at.node, report);
  }
  bool wants_operations() const override { return asks_for_progress(); }
  bool asks_for_progress() const override { return most > Duration{}; }
  bool measures_time() const override { return asks_for_progress(); }
  void on_operation(const OpRecord& record, Report& report) override {
    judge(record.event, record.time, record.client, report);
    outage.on_operation(record);
  }
  void on_heal(const std::vector<NodeId>&) override { outage.healed = true; }
  void judge(uint64_t event, Time now, NodeId node, Report& report) const {
    const std::string reason = outage.longer_than(most, now);
    if (!reason.empty()) report.violated(this->name(), reason, event, now, node);
  }

  Duration most;  // without an answer; 0: nothing is demanded
  Outage outage;
};

}  // namespace ordain::kv
