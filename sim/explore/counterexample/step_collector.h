// Groups a run's trace events into steps. It keeps a run of any length in bounded memory, by
// discarding the steps that the selector (selector.h) rates lowest.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "sim/explore/counterexample/selector.h"

namespace ordain {

class StepCollector {
 public:
  // The references must outlive the collector.
  StepCollector(const Violation& violation, const RunSpec& spec, const Names& names,
                const FactPhrases& phrases, const std::vector<PlantedStep>& mutant_steps);

  struct Call {
    uint64_t number = 0;    // of Run::step(), from 1; 0 is the start
    bool violates = false;  // its step must come last
    Duration overdue{};     // of the timer that it fires
  };
  void take_call(const std::vector<TraceEvent>& events, Call call);
  // Follows the messages of a call that gets no step.
  void skip_call(const std::vector<TraceEvent>& events);
  // Returns the kept steps with their relevance. Call it once, with the time of the last call.
  std::vector<TracedStep> finish(Time end);

  uint64_t count() const { return count_; }
  uint64_t after_healing() const { return healed_ ? count_ - before_healing_ : 0; }
  uint64_t idle_timers() const { return idle_timers_; }

 private:
  struct Undelivered {
    TraceEvent send;
    uint64_t sender = 0;  // the index of its step
  };
  // A step without its data: the node, the peer, and the timer or the type of message.
  using Shape = std::tuple<NodeId, NodeId, EventKind, uint8_t, std::string_view>;
  static Shape shape_of(const TraceEvent& trigger);

  void take(const TraceEvent& event);
  void take_single(const TraceEvent& event);
  void follow_deviations(const TraceEvent& event, TracedStep& step);
  void take_arrival(const TraceEvent& event);
  bool continues(const TracedStep& step, const TraceEvent& event) const;
  TracedStep& begin_step(const TraceEvent& event, bool numbered);
  void add_effect(const TraceEvent& event, TracedStep& step) const;
  void place_in_cycle(TracedStep& step);
  MessageJourney take_own_message(NodeId node);
  TracedStep* step_in_progress(const TraceEvent& event);
  TracedStep* find(uint64_t index);
  void mark_mutant_step();
  void mark_late_messages();
  void discard_steps(size_t spared);

  const Violation& violation_;
  const GroupSpec& group_;
  const Names& names_;
  const FactPhrases& phrases_;
  std::map<uint64_t, PlantedStep> mutant_steps_;  // by call
  Call call_;
  std::vector<TracedStep> steps_;
  TracedStep* current_ = nullptr;  // the step that this call has last added to
  LateMessages messages_;
  std::map<MessageId, Undelivered> undelivered_;
  std::map<NodeId, std::deque<uint64_t>> self_sent_;       // the steps of its messages to itself
  std::map<NodeId, uint64_t> last_handler_, last_writer_;  // step numbers
  std::map<LieKind, uint64_t> received_lies_;
  std::set<NodeId> byzantine_;
  std::vector<TraceEvent> unsent_deviations_;  // those of the next send
  std::map<MessageId, std::vector<TraceEvent>> deviations_;
  std::set<std::string> refusals_;
  std::map<std::pair<NodeId, uint64_t>, Time> invoked_;  // the open operations on real servers
  uint64_t entries_ = 0, count_ = 0, before_healing_ = 0, idle_timers_ = 0;

  bool healed_ = false;
  Time settled_;                             // the middle of the liveness phase
  std::map<Shape, uint64_t> after_healing_;  // how often each occurs
  std::set<Shape> in_cycle_;
};

}  // namespace ordain
