// What is true of a group at the current step, for the explorer's views: "red is chosen".
//
// A statement is a described struct, like a fact, and may be about one node. A protocol's `truth`
// rule maintains the statements from the facts so far. It runs only for a run that is shown, and
// changes neither the digest nor the verdict.
//
//   protocol.truth = [](const ClusterPlan&, Statements& /*initial*/) -> TruthRule {
//     return [](const FactEvent& event, Statements& now) {
//       if (event.fact.is<Granted>()) now.add(HoldsLock{event.fact.as<Granted>().key}, event.node);
//     };
//   };
#pragma once

#include <functional>

#include "sim/core/fact.h"

namespace ordain {

struct ClusterPlan;

namespace statement {

// Follows from Protocol::declare_blocked(), and ends at a crash. A rule may remove it earlier.
struct Blocked {
  uint64_t subject = 0;
  BOOST_DESCRIBE_CLASS(Blocked, (), (subject), (), ())
};

// Every entry of the replicated log up to `index` is committed, or chosen.
struct CommittedPrefix {
  uint64_t index = 0;
  BOOST_DESCRIBE_CLASS(CommittedPrefix, (), (index), (), ())
};

}  // namespace statement

// Nodes have the group's numbers. Adding a present statement or removing an absent one does
// nothing.
class Statements {
 public:
  enum class Lifetime : uint8_t { until_removed, until_crash };

  virtual ~Statements() = default;

  template <class S>
  void add(const S& said, NodeId node = kNoNode, Lifetime lifetime = Lifetime::until_removed) {
    insert(Fact::of(said), node, lifetime);
  }
  template <class S>
  void remove(const S& said, NodeId node = kNoNode) {
    erase(Fact::of(said), node);
  }

 private:
  virtual void insert(const Fact& said, NodeId node, Lifetime lifetime) = 0;
  virtual void erase(const Fact& said, NodeId node) = 0;
};

// Updates what is true of a group after one of its facts.
using TruthRule = std::function<void(const FactEvent&, Statements&)>;

}  // namespace ordain
