// The one party that follows a world's events and acts on it between them: a story. It owns the
// rules from kFirstObservedRule on, which fire as any other rule does, but inject nothing.
#pragma once

#include <memory>

#include "sim/core/action_call.h"
#include "sim/core/operation.h"
#include "sim/core/payload.h"
#include "sim/fault/fault_engine.h"
#include "sim/fault/node_condition.h"

namespace ordain {

class World;
struct StoryProgress;

inline constexpr uint32_t kFirstObservedRule = 2 * kFirstSwarmRule;
inline bool is_observed_rule(uint32_t id) { return id >= kFirstObservedRule; }

// A fact, a handler's step, or the sending or receipt of a message.
struct WorldEvent {
  uint64_t number = 0;       // in the trace
  NodeRoles node{}, peer{};  // the peer is a message's other end
  const FactEvent* fact = nullptr;
  bool led_before = false;  // the node, just before the fact
  const Payload* message = nullptr;
  uint16_t channel = 0;
  bool is_receipt = false;
};

// Copies of a world share their observer until one of them calls a function that is not const. An
// operation of the world may call the observer again before it returns.
class WorldObserver {
 public:
  // Whether it may add rules to the running world, and whether even its first ones are added so.
  enum class Growth : uint8_t { none, later_rules, all_rules };

  virtual ~WorldObserver() = default;
  virtual std::shared_ptr<WorldObserver> clone() const = 0;
  virtual const StoryProgress* story() const = 0;
  virtual std::vector<FaultRule> first_rules() const = 0;
  virtual Growth growth() const = 0;

  // While it waits, wake() precedes each event. If that returns true, it has taken a step.
  virtual bool is_waiting() const = 0;
  virtual bool wake(World& world) = 0;
  virtual void on_alarm(World& world) = 0;  // of World::set_alarm()
  virtual void on_healing(World& world) = 0;

  // These three concern its own rules. An event that matches a trigger counts only if admitted.
  virtual bool admits(World& world, const FaultRule& rule, const WorldEvent& event) = 0;
  virtual void on_scheduled(World& world, const Strike& due) = 0;
  virtual void on_due(World& world, StrikeId id, NodeId reporter) = 0;

  // Follows the triggers. The world reports facts and messages only if some rule waits for such.
  virtual void on_event(World& world, const WorldEvent& event) = 0;
  virtual void on_handler() = 0;  // of a timer, a start or an action
  virtual void on_operation(World& world, NodeId node, uint16_t channel, const OpEvent& op) = 0;
  virtual void on_result(World& world, NodeId node, const ActionResult& result) = 0;
};

// sim/story defines this. It is declared here because WorldSpec::story is a public field.
std::shared_ptr<WorldObserver> observer_of(std::shared_ptr<const StorySpec> story);

}  // namespace ordain
