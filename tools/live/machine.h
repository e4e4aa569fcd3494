// One node without a world: an input goes in, and what the node asks for comes out. The process of
// a node runs on it, and so does the replay of what a process has recorded.
#pragma once

#include <cstdint>

#include "sim/core/choice.h"
#include "sim/core/effect.h"
#include "sim/run/run_spec.h"
#include "sim/world/population.h"

namespace ordain::live {

BOOST_DEFINE_FIXED_ENUM_CLASS(InputKind, uint8_t, start, message, timer)

struct Input {
  InputKind kind = InputKind::start;
  uint8_t timer = 0;
  uint16_t channel = 0;  // of a message or timer
  NodeId from;           // of a message: in the world
  LocalTime now;         // on the node's clock
  uint64_t key = 0;      // of a timer; of a start, the incarnation
  Payload message;
  Duration clock_offset{};  // CtxSource's; not described, because tapes store it apart (tape.cc)
};
BOOST_DESCRIBE_STRUCT(Input, (), (kind, timer, channel, from, now, key, message))

class Machine {
 public:
  // `seed`: of the node's own choices.
  Machine(const RunSpec& spec, NodeId node, uint64_t seed) : Machine(make_cast(spec), node, seed) {}

  // `disk` is what a start finds there; null: the node never ran.
  void take(const Input& input, const Durable* disk = nullptr);
  EffectList& asked() { return asked_; }  // for by the last input

  const Groups& groups() const { return groups_; }
  uint32_t nodes() const { return population_.size(); }
  uint16_t group() const { return population_.group(node_); }
  const NodeTable& table() const { return population_.table(node_); }
  uint32_t slot() const { return population_.slot(node_); }
  uint64_t state_hash() const;
  std::string state_json() const;  // for people

 private:
  Machine(Cast cast, NodeId node, uint64_t seed);

  NodeId node_;
  Groups groups_;
  Population population_;
  Choices choices_;
  EffectList asked_;
};

}  // namespace ordain::live
