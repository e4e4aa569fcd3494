// The messages and disk records of handlers, for definitions that need them besides the states.
// A step's results count once the writes before them are durable, because a crash undoes the rest.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "sim/world/world.h"

namespace ordain::test {

// The last forced write before something that a node did.
struct AwaitedWrite {
  NodeId node;
  uint64_t number = 0;  // among the disk's operations; 0: there is none
  Effect write{};

  bool is_durable(const World& world) const;
};

struct RecordedStep {
  struct Output {
    Payload value;  // a message or a record
    NodeId to;
    AwaitedWrite after;
  };

  NodeId node;
  bool is_start = false;  // or a restart
  bool writes = false;
  Payload received{};
  std::vector<Output> outputs{};
  AwaitedWrite after{};  // for the node's new state
};

class StepRecorder : public StepObserver {
 public:
  void on_step(World& world, const HandlerStep& step) override;
  std::vector<RecordedStep> take() { return std::exchange(steps_, {}); }

 private:
  std::vector<RecordedStep> steps_;
  std::map<NodeId, Effect> last_writes_;
};

// Holds values until their writes are durable, and drops those that a crash has undone.
template <class T>
class UntilDurable {
 public:
  void add(const AwaitedWrite& after, T value) { held_.emplace_back(after, std::move(value)); }

  // Must be called after every step.
  std::vector<std::pair<NodeId, T>> take(const World& world) {
    std::vector<std::pair<NodeId, T>> out;
    for (auto each = held_.begin(); each != held_.end();) {
      const bool is_durable = each->first.is_durable(world);
      if (is_durable) out.emplace_back(each->first.node, std::move(each->second));
      each = is_durable || !world.is_up(each->first.node) ? held_.erase(each) : each + 1;
    }
    return out;
  }

 private:
  std::vector<std::pair<AwaitedWrite, T>> held_;
};

template <class M>
const M* payload_if(const Payload& payload) {
  return payload.is<M>() ? &payload.as<M>() : nullptr;
}

// Returns null unless the node is an N. A crashed node keeps its last state until it restarts.
template <class N>
const N* node_if(const World& world, NodeId node) {
  const auto* table = dynamic_cast<const TypedNodes<N>*>(&world.table(node));
  return table != nullptr ? &table->node(world.slot(node)) : nullptr;
}

}  // namespace ordain::test
