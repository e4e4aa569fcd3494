// Every local step that the search has met, taken once and then known by numbers: nodes' states,
// messages, and what a state becomes under an event. The global search over them is integer work.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/base/hash.h"
#include "sim/base/lookup_table.h"
#include "sim/explore/exhaustive/ledgers.h"
#include "sim/explore/exhaustive/local_steps.h"
#include "sim/explore/exhaustive/state_hash.h"

namespace ordain {

// A message under way is known by its link, its channel and its content.
struct MessageKind {
  NodeId from;
  NodeId to;
  uint16_t channel = 0;
  Payload payload;
};

// The events that are no messages.
inline constexpr EventCode kTimerEvent = 0x8000'0000;  // and the timer's place among those armed
inline constexpr EventCode kDiskEvent = 0xC000'0000;
inline constexpr EventCode kCrashEvent = 0xC000'0001;
inline constexpr EventCode kRestartEvent = 0xC000'0002;
inline constexpr EventCode kStartEvent = 0xC000'0003;
constexpr bool is_message(EventCode event) { return event < kTimerEvent; }
constexpr bool is_timer_event(EventCode event) {
  return event >= kTimerEvent && event < kDiskEvent;
}

class StepGraph {
 public:
  StepGraph(const RunSpec& spec, uint32_t most_picks);

  struct Outcome {
    StateHash change;    // of a global state's hash, by the node's new state and its messages
    uint32_t after = 0;  // the node's state
    uint32_t batch = 0;  // for the ledgers
    uint32_t sends = 0;  // the first, in sends()
    uint32_t send_count = 0;
    uint32_t node = 0;
    EventCode event = 0;
    bool failed = false;
  };
  // What an event may lead to in a state: the outcomes with these numbers.
  struct Step {
    uint32_t first = 0;
    uint32_t count : 31 = 0;
    uint32_t is_idle : 1 = 0;  // its only outcome changes nothing
  };
  // Returns null if the step has not been taken. Valid until the next take().
  const Step* find(uint32_t state, EventCode event) const {
    return known_.find((uint64_t{state} << 32) | event);
  }
  // Calls the node's code. Requires that the step is new, and possible in that state.
  const Step& take(uint32_t state, EventCode event);
  const Outcome& outcome(uint32_t number) const { return outcomes_[number]; }
  StateWords sends(const Outcome& outcome) const {
    return {sends_.data() + outcome.sends, outcome.send_count};
  }

  const LocalState& state(uint32_t state) const { return states_[state]; }
  const MessageKind& message(uint32_t number) const { return messages_[number]; }
  uint32_t unborn(NodeId node);
  LocalEvent event_of(uint32_t state, EventCode event) const;

  // Returns the failure of this outcome, or else of the next one that has failed, which must exist.
  const Violation& violation(uint32_t state, EventCode event, uint32_t outcome = 0) const;

  LocalSteps& steps() { return steps_; }
  const LocalSteps& steps() const { return steps_; }
  Ledgers& ledgers() { return ledgers_; }
  const Ledgers& ledgers() const { return ledgers_; }

  uint64_t state_count() const { return states_.size(); }
  uint64_t step_count() const { return known_.size(); }
  uint64_t message_count() const { return messages_.size(); }

 private:
  uint32_t number(LocalState& state);
  uint32_t number(NodeId from, const LocalEffects::Send& send);

  LocalSteps steps_;
  Ledgers ledgers_;

  std::vector<LocalState> states_;
  std::map<Digest128, uint32_t> known_states_;

  using MessageId = std::array<uint64_t, 3>;
  std::vector<MessageKind> messages_;
  std::map<MessageId, uint32_t> known_messages_;

  LookupTable<uint64_t, Step> known_;  // by state and event
  std::vector<Outcome> outcomes_;
  std::vector<uint32_t> sends_;
  std::map<std::array<uint32_t, 3>, Violation> failures_;  // by state, event and outcome
};

}  // namespace ordain
