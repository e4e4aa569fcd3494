// What a run must keep: `always` (an invariant over facts), `sometimes` (a probe: a scenario in
// which it never happens tests nothing), `eventually` (a goal of the liveness phase).
//
// A property is a ghost ledger updated by facts, O(1) or O(log n) each; it never reads a node's
// state. It is a value that can be cloned with its run.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/make_as.h"
#include "sim/base/user_code.h"
#include "sim/check/claim.h"
#include "sim/check/conclusion/reason.h"
#include "sim/core/fact.h"
#include "sim/core/group.h"
#include "sim/core/operation.h"

namespace ordain {

BOOST_DEFINE_ENUM_CLASS(PropertyKind, always, sometimes, eventually)

enum class ViolationKind : uint8_t {
  safety,        // an invariant or a history checker rejected an event
  liveness,      // a liveness property was still pending at its deadline
  node_failure,  // a handler threw an exception, or a program failed
  assertion,     // SIM_ASSERT failed
};

// The trace events with numbers from `begin` up to, but not including, `end`.
struct EventRange {
  uint64_t begin = 0, end = 0;
  bool empty() const { return begin == end; }
};

// What a pending goal waits for.
struct GoalSubject {
  NodeId node{};  // the node that is stuck; invalid if the goal names none
  // A fact with the subject that is left open, such as a vote without a decision. It need not have
  // been reported with the same other fields. It has no type if the goal names no subject.
  Fact fact{};
};

struct Violation {
  std::string property;
  std::string reason;  // one sentence with the numbers: "n2 and n5 were both elected in term 7"
  uint64_t event = 0;  // number of the trace event that broke it
  Time time;
  NodeId node;               // in the world
  uint64_t fingerprint = 0;  // the same for the same kind of failure, whatever the schedule
  uint16_t group = 0;        // that broke it

  // A campaign's reports do not save the following fields; a replay of the run has them.
  ViolationKind kind = ViolationKind::safety;
  // The numbers of the trace events that prove the violation together with `event`, such as the
  // write that a read has missed. Every counterexample shows them.
  std::vector<uint64_t> witnesses{};
  std::string pending{};       // liveness: the conditions that Property::pending() still named
  EventRange cycle{};          // liveness: one turn of a livelock; empty if none was detected
  std::string plain_reason{};  // for students, without technical terms; empty: use `reason`
  Claim claim{};               // about the operation that `event` completes
  std::string
      diagnosis{};        // the last clause of `reason`, if Property::diagnose_violation() gave one
  GoalSubject subject{};  // liveness: Property::pending_subject(), with the node in the world
};

enum class UndecidedKind : uint8_t {
  none,
  unchecked,          // a property reached a limit of its own, or does not fit the run
  too_few_results,    // too few operations succeeded for a check to mean anything
  still_progressing,  // a liveness property needs more time
  too_few_healthy,    // the healthy servers cannot make progress
  // With the following kinds, the run was given up before its end.
  event_limit,
  waiting_limit,
  message_limit,
  fault_limit,
  size_limit,     // OverBudget
  out_of_memory,  // of the simulator's process
};

// The cause of an undecided verdict. Code tests `kind` and `property`; `reason` is for people.
struct Undecided {
  UndecidedKind kind = UndecidedKind::none;
  std::string reason{};
  std::string property{};   // empty if the run itself is the cause
  std::string signature{};  // tells causes of one kind and property apart, as for a violation

  bool gave_up() const { return kind >= UndecidedKind::event_limit; }
  std::string text() const;  // "PROPERTY: REASON"
};

// Where properties report. Only the first violation of each property is kept, in each group.
class Report {
 public:
  // From now on this group's properties report, in its numbers for nodes: a violation has them as
  // everybody knows them (GroupNames), in its reason, too. Not owned.
  void speak_for(const Groups& groups, uint16_t group) {
    groups_ = &groups;
    group_ = group;
  }
  // `signature` tells kinds of failure of one property apart ("truncated", "overwritten"), so that
  // shrinking does not slip from one to another; never put schedule-dependent numbers into it.
  void violated(std::string_view property, std::string reason, const FactEvent& at,
                std::string_view signature = "");
  void violated(std::string_view property, std::string reason, uint64_t event, Time time,
                NodeId node, std::string_view signature = "");
  // The same with all details. It sets the fingerprint and the group.
  void add(Violation violation, std::string_view signature = "");
  // The same for one that has its group, and names nodes as the world does.
  void add_verbatim(Violation violation, std::string_view signature);
  // Says of the violation that was just kept where it is: "k3".
  void locate(const std::string& where);
  void add_diagnosis(size_t index, const std::string& clause);  // to violations()[index]
  void probe(std::string_view name) { ++count_of_probe(name); }
  // Lists a probe that only the run itself reveals, even if it is never reached.
  void declare_probe(std::string_view name) { count_of_probe(name); }
  // The property can no longer tell whether it holds: without a violation the run is undecided,
  // unless it can after all once it has seen everything.
  void undecided(std::string_view property, std::string_view why);
  void undecided(std::string_view property, std::string_view why, UndecidedKind kind);
  void decided(std::string_view property);
  // Keeps a rule's objection to the history, on which an undecided property rests.
  void object(const VerdictReason& reason) { objections_.push_back(reason); }
  const std::vector<VerdictReason>& objections() const { return objections_; }
  // Records that a request outside the history was answered. Without any response, a run whose
  // clients sent requests is undecided.
  void note_response() { has_response_ = true; }
  bool has_response() const { return has_response_; }
  // Records that no model has checked the operations, only assertions or invariants.
  void note_no_model() { lacks_model_ = true; }
  bool lacks_model() const { return lacks_model_; }
  // Counts a failure that the user has listed as known, and which is therefore no violation.
  void count_known_failure(const std::string& text, uint64_t times = 1) {
    known_failures_[text] += times;
  }
  const std::map<std::string, uint64_t>& known_failures() const { return known_failures_; }
  // Records whether a property had anything to check. If it has not in any run, `lack` is the
  // reason why the campaign is undecided.
  void note_input(const std::string& lack, bool has_input) { inputs_[lack] |= has_input ? 1 : 0; }
  const std::map<std::string, uint64_t>& inputs() const { return inputs_; }

  const std::vector<Violation>& violations() const { return violations_; }
  std::map<std::string, uint64_t> probes() const;
  std::string undecided() const;  // which property, and why; empty: all could be judged
  Undecided undecided_cause() const;

 private:
  uint64_t& count_of_probe(std::string_view name);

  const Groups* groups_ = nullptr;
  uint16_t group_ = 0;
  std::vector<Violation> violations_;
  std::map<std::string, uint64_t, std::less<>> probes_;
  std::map<std::string, Undecided, std::less<>> undecided_;  // by property
  std::vector<VerdictReason> objections_;
  std::map<std::string, uint64_t> known_failures_, inputs_;
  bool has_response_ = false;
  bool lacks_model_ = false;
};

enum class Lifecycle : uint8_t { started, crashed, restarted };

class EventualInvariant;
class StateInvariant;
struct FinalState;

class Property {
 public:
  virtual ~Property() = default;
  virtual std::string_view name() const = 0;  // snake_case: "election_safety"
  virtual PropertyKind kind() const { return PropertyKind::always; }
  virtual std::unique_ptr<Property> clone() const = 0;

  // The fact types it wants to see; others never reach on_fact.
  virtual std::vector<const FactType*> facts() const = 0;
  virtual void on_fact(const FactEvent& event, Report& report) = 0;
  virtual bool wants_operations() const { return false; }
  virtual void on_operation(const OpRecord&, Report&) {}
  virtual void on_lifecycle(NodeId, Lifecycle, const FactEvent& /*place: no fact*/, Report&) {}

  // For exhaustive exploration: all of the ledger that decides what it will judge, so that states
  // with equal ledgers may be merged. False (the default): it cannot tell, and the whole history of
  // what it heard stands for it.
  virtual bool encode(Encoder&) const { return false; }

  // The liveness phase begins: only the nodes of `core` (servers and clients) are still required.
  virtual void on_heal(const std::vector<NodeId>& /*core*/) {}
  // Whether it asks for progress before that. Progress is owed only where nodes' own picks are as
  // they fall, so strategies leave these alone: where all election timeouts are equal nobody ever
  // leads.
  virtual bool asks_for_progress() const { return false; }
  // Whether its verdict depends on how long something takes in the safety phase. The shrinker then
  // does not reorder steps, which would violate it in correct code too.
  virtual bool measures_time() const { return false; }
  // Whether these nodes could make progress by themselves: asked of a core before it is taken, for
  // protocols whose quorums change.
  virtual bool core_suffices(const std::vector<NodeId>& /*core*/) const { return true; }
  // Of kind eventually: what the goal still waits for; empty when it is reached.
  virtual std::string pending() const { return ""; }
  // The same, asked often: override it where building the sentence costs more than the answer.
  virtual bool reached() const { return pending().empty(); }
  // Of a goal that is pending: the kind of thing that it waits for ("no_leader", "map_phase"). It
  // becomes the violation's signature, so it must not contain node names or counts.
  virtual std::string pending_signature() const { return ""; }
  // Of a goal that is pending at the deadline `now`: the evidence that it only needs more time
  // ("41 of 90 tasks have finished, the last 0.2s ago"). The run is then undecided instead of a
  // violation. Empty: there is no such evidence.
  virtual std::string progress(Time /*now*/) const { return ""; }
  // The end of a run: judge what can only be judged then.
  virtual void finish(Report&) {}
  // Returns null unless it reads the nodes' states (state_invariant.h).
  virtual StateInvariant* as_state_invariant() { return nullptr; }
  virtual EventualInvariant* as_eventual_invariant() { return nullptr; }

  // Returns whether healing must keep a node that is neither a server nor a client, such as an
  // operator, if these servers are healthy.
  virtual bool needs_after_healing(NodeId /*node*/, const std::vector<NodeId>& /*healthy*/) const {
    return false;
  }
  // Of a pending goal: whether it waits only for checks that follow the recovery. A scenario's
  // deadline is for the recovery, so these checks always get a grace period.
  virtual bool is_exempt_from_deadline() const { return false; }
  // Called at the end of a run that has violated this property (final_state.h). Returns a clause
  // for the reason, with details that facts cannot carry, or "". It cannot change the verdict.
  virtual std::string diagnose_violation(const FinalState& /*state*/) const { return ""; }
  // Returns whether finish() may be called after any step, as the model checker then does.
  virtual bool can_finish_at_any_step() const { return false; }
  // Of a pending goal: the first thing that pending() names, as a value. Reports concentrate on it.
  virtual GoalSubject pending_subject() const { return {}; }
  // The server has become Byzantine. No fact, restart or state of it will be shown from now on.
  virtual void on_byzantine(NodeId /*server*/) {}
};

namespace detail {

// Rethrows the current exception. One that has no meaning for the engine gets the property's name.
[[noreturn]] void rethrow_from(const Property& property, const std::exception& error);

template <class Call>
[[gnu::always_inline]] inline auto call_property(Property& property, Call call) {
  const UserCode running("the property", property);
  try {
    return call(property);
  } catch (const std::exception& error) {
    rethrow_from(property, error);
  }
}

}  // namespace detail

// Implements clone() for a copyable property: struct P : PropertyOf<P> {...}. Base is a property
// that leaves something to those derived from it.
template <class P, class Base = Property>
class PropertyOf : public Base {
 public:
  using Base::Base;
  std::unique_ptr<Property> clone() const override {
    return detail::make_as<Property, P>(static_cast<const P&>(*this));
  }
};

}  // namespace ordain
