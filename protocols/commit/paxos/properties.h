// What the instances of Paxos must keep, so that all leaders come to the same outcome.
#pragma once

#include <map>

#include "protocols/commit/paxos/facts.h"
#include "sim/check/hears.h"

namespace ordain::paxos_commit {

struct OneValuePerInstance : Hears<OneValuePerInstance, Accepted> {
  static constexpr PropertyText kText{
      "one_value_per_instance",
      "\"prepared\" and \"aborted\" are never both chosen for one participant"};
  explicit OneValuePerInstance(uint32_t acceptors_needed) : quorum(acceptors_needed) {}
  void on(const Accepted& accepted, const FactEvent& at, Report& report);

  struct Instance {
    Txn txn;
    NodeId participant;
    friend auto operator<=>(const Instance&, const Instance&) = default;
    BOOST_DESCRIBE_CLASS(Instance, (), (txn, participant), (), ())
  };
  struct Value {
    Instance instance;
    Ballot ballot;
    bool prepared = false;
    friend auto operator<=>(const Value&, const Value&) = default;
    BOOST_DESCRIBE_CLASS(Value, (), (instance, ballot, prepared), (), ())
  };
  std::map<Value, NodeBits> accepted_by;
  std::map<Instance, bool> chosen;  // whether that is "prepared"
  uint32_t quorum;                  // not described: it does not change
  BOOST_DESCRIBE_CLASS(OneValuePerInstance, (), (accepted_by, chosen), (), ())

 private:
  void count(const Value& value, const FactEvent& at, Report& report);
};

struct PromisesKept : Hears<PromisesKept, Promised, Accepted> {
  static constexpr PropertyText kText{
      "promises_kept",
      "an acceptor never promises or accepts a ballot below its promise, even after a crash"};
  void on(const Promised& promise, const FactEvent& at, Report& report);
  void on(const Accepted& accepted, const FactEvent& at, Report& report);

  std::map<std::pair<NodeId, Txn>, Ballot> promised;
  BOOST_DESCRIBE_CLASS(PromisesKept, (), (promised), (), ())

 private:
  void judge(Txn txn, const Ballot& ballot, const char* does, const FactEvent& at, Report& report);
};

}  // namespace ordain::paxos_commit
