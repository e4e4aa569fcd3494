// A run as an explicit list of steps. Partitions, pauses and lost messages leave no steps: they
// only explain why the others happened in this order.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/clock/clock.h"
#include "sim/core/choice.h"
#include "sim/core/fact.h"
#include "sim/core/payload.h"
#include "sim/fault/action.h"
#include "sim/fault/message_fault.h"

namespace ordain::stepwise {

using ordain::Clock;  // files of the same unity build have a Clock of their own

// A random choice, named by its place within a step. It moves with the step, so removing one client
// operation changes no other. A choice that a step does not list has the value 0.
struct StepPick {
  Stream stream = Stream::node;
  uint8_t aspect = 0;
  uint32_t node = 0;  // relative to the step's node
  uint32_t nth = 0;   // among the step's choices with the same stream, aspect and node
  uint64_t value = 0;

  static constexpr uint64_t kGreatest = ~uint64_t{0};  // stands for the choice's greatest value

  // A write with this pick becomes durable in a step of its own. Any other write is instant.
  bool is_slow_write() const {
    return stream == Stream::disk && aspect == static_cast<uint8_t>(DiskAspect::latency);
  }
  // Likewise, the message that the node sends to itself arrives in a step of its own.
  bool is_waiting_message() const { return stream == Stream::link; }
};
using StepPicks = std::vector<StepPick>;

// Returns the pick for the next choice at `site` in a step of `node`, and adds it to `made`.
inline StepPick& next_pick(StepPicks& made, const Site& site, NodeId node) {
  StepPick pick{site.stream, site.aspect, site.a - node.value};
  for (auto old = made.rbegin(); old != made.rend() && pick.nth == 0; ++old) {
    if (old->stream == pick.stream && old->aspect == pick.aspect && old->node == pick.node) {
      pick.nth = old->nth + 1;
    }
  }
  return made.emplace_back(pick);
}

// The choice whether a node's message to itself waits.
inline Site own_message_site(NodeId node) {
  return {Stream::link, static_cast<uint8_t>(LinkAspect::delay), node.value, node.value};
}

// The lies about one message. Their faults may not have selected any other, so they fit no other.
struct ChosenLies {
  NodeId from, to;
  uint32_t cause = 0;                                       // the step that sends it
  std::vector<std::shared_ptr<const ChosenLie>> changes{};  // in their order
};

struct Step {
  // A replay replaces `any` by the event number `key` of those that are enabled at the node, and
  // `any_timer` likewise by a timer. It replaces `due` by what a punctual run does next, while the
  // messages of node `from`, if that is valid, wait. Its `key` has the flags below.
  enum class Kind : uint8_t {
    start,
    any,
    any_timer,
    due,
    deliver,
    timer,
    write,
    action,  // of a story; `key` is its entry (story_actions.h)
    action_timeout,
    crash,
    restart,
    wipe,
    clock
  };

  static constexpr uint64_t kIsolates = 1;  // the messages to `from` wait too
  static constexpr uint64_t kAbandons = 2;  // later `due` steps pass over what is overdue by now

  Kind kind = Kind::start;
  uint8_t timer = 0;
  bool duplicates = false;  // the delivery leaves a copy of the message in flight
  ClockChange change = ClockChange::jump;
  uint16_t channel = 0;
  uint32_t id = 0;     // survives edits of the list
  uint32_t cause = 0;  // the id of the step that sent the message or began the write or action
  NodeId node{0};
  NodeId from{};
  Time at{};         // it happens no earlier, which preserves what nodes read from their clocks
  uint64_t key = 0;  // a timer's key, a message's hash, or the amount of a clock change
  const MessageType* type = nullptr;
  const FactType* awaits = nullptr;  // the fact that triggered the crash
  std::shared_ptr<const StepPicks> picks{};
  std::shared_ptr<const ChosenLies> lies{};  // about the delivered message

  bool is_fault() const { return kind >= Kind::crash; }
  bool is_of_action() const { return kind == Kind::action || kind == Kind::action_timeout; }
  bool has_cause() const { return kind == Kind::deliver || kind == Kind::write; }
};

inline void change_clock(Clock& clock, const Step& step, Time now) {
  const auto amount = static_cast<int64_t>(step.key);
  if (step.change == ClockChange::jump) clock.jump(now, Duration{amount});
  if (step.change == ClockChange::drift) clock.set_drift(now, amount);
  if (step.change == ClockChange::freeze) clock.freeze(now);
  if (step.change == ClockChange::thaw) clock.thaw(now);
}

// The first step starts all nodes, and is not counted.
using StepList = std::vector<Step>;

}  // namespace ordain::stepwise
