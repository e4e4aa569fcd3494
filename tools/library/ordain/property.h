// Facts, and the properties that check them.
//
// FACTS
//
// A fact is a described struct that a node reports with ctx.fact(). It has at most six members,
// each an integer, bool, enum, NodeId, NodeBits, time or duration; report a hash of anything
// larger. A member may also be a described struct of these, whose own members then count towards
// the six. Scenarios use snake case: `ViewStarted` is "view_started", and the `ballot` of its
// member `vote` is "vote_ballot". A struct of one number named `value` or `ns` keeps the outer
// name. A fact that follows a disk write is reported only once the write is durable.
//
// PROPERTIES
//
// A property receives facts in the order of the run and keeps ghost state.
// Each group of each run has its own instance, which survives crashes and must be copyable.
//
//   struct OneLeader : Hears<OneLeader, Elected> {
//     static constexpr PropertyText kText{"one_leader", "a term has at most one leader"};
//
//     void on(const Elected& fact, const FactEvent& at, Report& report) {
//       const NodeId first = leaders.emplace(fact.term, at.node).first->second;
//       if (first != at.node) report.violated(name(), name_of(first) + " already leads", at);
//     }
//
//     std::map<uint64_t, NodeId> leaders;
//     BOOST_DESCRIBE_CLASS(OneLeader, (), (leaders), (), ())
//   };
//
// Hears<P, Facts...> requires one handler for each fact type. The description must list all state
// on which later verdicts depend, because the model checker merges states that are equal in it.
// Except in a liveness property, an omitted member is a compiler error in add_property(). To leave
// one out on purpose, override `bool encode(Encoder& out) const`: call
// ordain::encode(out, member) for each of the others, and return true.
//
// FactEvent has the reporting `node`, the true `time` and the `event` number.
//
// A counterexample marks the events that witness a violation. Ordain finds them by giving subsets
// of the run's events to copies of the property, in a child process. To name them yourself, put
// their `event` numbers into Violation::witnesses and call report.add().
//
// The third member of PropertyText is the PropertyKind. The compiler refuses `eventually` without
// pending(), and pending() with another kind.
//
//   always       The default: an invariant, which calls report.violated().
//   sometimes    A coverage probe, which calls report.probe(name()). It never fails a run.
//   eventually   A liveness property. It overrides `std::string pending() const` to say what is
//                still missing, or "" if nothing is. After the scenario's duration, the faults end
//                and a quorum is healed; the property is violated if it is still pending at the
//                scenario's liveness bound.
//
// A property may also override:
//
//   void on_operation(const OpRecord&, Report&)
//       Receives the client history, if `bool wants_operations() const` returns true. A record
//       has the OpEvent in `op` (node.h), the `client`, the true `time` and the `event` number.
//   void on_lifecycle(NodeId, Lifecycle, const FactEvent&, Report&)
//       Receives starts, crashes and restarts.
//   void on_byzantine(NodeId)
//       Receives a server that has become Byzantine. Its facts no longer reach any property.
//   void on_heal(const std::vector<NodeId>&)
//       Receives the servers and clients that must make progress in the liveness phase.
//   GoalSubject pending_subject() const
//       Returns the stuck node, and a fact with the subject that pending() names first.
//   bool measures_time() const
//       Returns true if a delay alone can violate it. Its failures are then not shrunk by steps.
//   void finish(Report&)
//       Runs at the end of the run. The model checker skips it, unless the next hook returns true.
//   bool can_finish_at_any_step() const
//       Returns true if finish() may be called after every step, with more events to follow.
//   std::string diagnose_violation(const FinalState&) const
//       Returns a clause for the reason, from the nodes' states right after a fact or operation has
//       violated it, or at its liveness deadline: the values behind two hashes, or who is waiting.
//
// STATE INVARIANTS
//
// add_invariant() in protocol.h registers a function of the nodes' states. It is checked once all
// nodes have started, and after each step unless a node's message to itself is due. It must keep
// no state and read only described members. Its NodeStates has the nodes of one group:
//
//   running<N>()   Returns {id, state} for each N that is up, even if it is paused. This is its
//                  memory, which may be ahead of its disk.
//   durable<N>()   Returns {id, state} for every N, up or down, as N::recover builds it from the
//                  completed writes. Count quorums in this list. Each call copies each node,
//                  but recovers only those whose disks have changed.
//   is_up(id), is_synced(id)     A synced node is up and has no incomplete write.
//   is_faulty(id)  A Byzantine server is in neither list, and counts as down.
//
// An exception violates the invariant. It is undecided in `ordain live`, and if the group has no
// node of any requested type, as when its servers are replica groups.
//
// add_eventual_invariant() registers the same kind of function as a liveness property. After
// healing, it must come to hold in time, and then hold for the longest of: 10 s, the liveness
// bound, and three times each running timer and each setting of up to about ten minutes. If it
// stops holding, it must next hold ten times as long as it did. `explore` and scripts do not check
// it.
//
// REPORT
//
//   violated(name, reason, at, signature = "")
//       Records a violation; only a property's first one is kept. `reason` is a sentence. The
//       signature separates kinds of failure for fuzzing and shrinking, so it must not contain node
//       names, counts or anything else that depends on the schedule.
//   undecided(name, why), decided(name)
//       States that the property cannot check this run, which then does not pass; revokes that.
//
// name_of(NodeId) and names_of(NodeBits) name nodes in a sentence. ByNode<T> maps each node to a T,
// which is value-initialised at its first use.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/state.h>

#include "sim/check/by_node.h"
#include "sim/check/final_state.h"
#include "sim/check/hears.h"
#include "sim/check/node_states.h"
// IWYU pragma: end_exports
