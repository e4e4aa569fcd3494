// The overrides and faults that make a timed run follow a replay, step by step. Each step of a
// replay has a moment of its own, so the timed run has no ties to break.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/steps/step.h"
#include "sim/fault/fault_spec.h"

namespace ordain::stepwise {

class Timetable {
 public:
  // A run that `heals` continues after the steps, so its timers and writes are only postponed.
  explicit Timetable(bool heals) : heals_(heals) {}

  struct MessageName {
    NodeId from, to;
    uint32_t number = 0;

    auto operator<=>(const MessageName&) const = default;
  };
  void arrives(const MessageName& message, bool copy, Duration late);
  void is_lost(const MessageName& message);
  void stays_in_flight(const MessageName& message);

  // These serve chosen lies (chosen_lies.cc). The last one requires that all losses are known.
  void is_sent_by_liar(const MessageName& message, const Payload& truth);
  void is_changed(const MessageName& message, std::shared_ptr<const ChosenLie> lie);
  void add_rules_of_lies();

  // `nth` counts the timers that the node has set, its work and reads, or its writes.
  void fires(NodeId node, ClockAspect aspect, uint64_t nth, Duration late);
  void does_not_fire(NodeId node, ClockAspect aspect, uint64_t nth, Duration overdue);
  void becomes_durable(NodeId node, uint64_t nth, Duration latency);
  void stays_unsynced(NodeId node, uint64_t nth, Duration waited);

  void chooses(const Site& site, uint64_t value);
  void injects(const Step& fault, Time at);
  // The latest fault, a crash, loses its target's last messages to `receiver`.
  void is_unsent_to(NodeId receiver);

  struct TimedAction {
    Time began{};
    std::optional<Time> timed_out{};
  };

  std::map<uint64_t, TimedAction> actions;  // by the story's entry
  Overrides overrides;
  std::vector<FaultRule> faults;
  Duration duration;

 private:
  Duration beyond(Duration waited) const;
  bool has_lost(const MessageName& message) const;

  bool heals_;
  std::map<MessageName, std::string> liars_types_;
  std::multimap<MessageName, std::shared_ptr<const ChosenLie>> lies_;
};

}  // namespace ordain::stepwise
