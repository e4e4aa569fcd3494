// Keeps the steps of a run of any length in bounded memory: all of a short run, and of a long one
// the first, the last, and in between the latest faults and late messages.
#pragma once

#include <deque>
#include <vector>

#include "sim/explore/counterexample/late_messages.h"

namespace ordain {

// A step as its trace events, before it is put into words.
struct TracedStep {
  uint64_t index = 0;   // among all entries, numbered or not
  uint64_t number = 0;  // as in NumberedStep
  bool numbered = false;
  uint64_t first_call = 0, last_call = 0;  // of Run::step(), from 1; 0 is the start
  TraceEvent trigger;
  uint64_t last_event = 0;
  MessageJourney journey;
  std::vector<TraceEvent> effects;  // of very many, the first and the last ones
  uint64_t omitted_effects = 0;
  std::vector<TraceEvent> drops;  // of messages that it sent; of kind `send` if still in flight
  uint64_t omitted_drops = 0;
  bool loses_after_healing = false;  // only an override can do that

  void add_effect(const TraceEvent& event);
  void add_drop(const TraceEvent& event);
  // Returns 3 for a loss after healing, 2 for a late message or a fault that changes a node, 1 for
  // other faults, else 0.
  int interest() const;
};

class StepWindow {
 public:
  struct Sizes {
    size_t whole;  // a run with at most so many entries is not cut
    size_t first, between, last;
    int least_interest = 1;  // of the steps in between
  };
  explicit StepWindow(Sizes sizes) : sizes_(sizes) {}

  TracedStep& add(TracedStep step);
  TracedStep* last() { return recent_.empty() ? nullptr : &recent_.back(); }
  // Returns the node's last step if that happened at `now`, or else the start if that did, or null.
  TracedStep* current_of(NodeId node, Time now);
  // Returns the step in which the node had this event, or null if it was not kept.
  TracedStep* find(NodeId node, uint64_t event);
  std::vector<TracedStep> take();  // call once

 private:
  void evict_oldest();

  Sizes sizes_;
  std::vector<TracedStep> earlier_;
  std::deque<TracedStep> recent_;
};

}  // namespace ordain
