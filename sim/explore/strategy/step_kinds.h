// Counts the kinds of step in one run. A kind is a type of node, the message or timer that it
// handled, the types that it sent, and what it wrote in which order. It needs no declaration.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/base/number_map.h"
#include "sim/check/conclusion/conclusion.h"
#include "sim/world/handler_step.h"

namespace ordain {

struct CountedKind {
  std::string name;  // HandlerStep::name()
  HandlerStep::Cause cause = HandlerStep::Cause::start;
  uint64_t hash = 0;
  bool sends = false;
  uint32_t count = 0;
  std::map<uint32_t, uint32_t> by_writes{};  // the steps with each positive number of writes
};

class StepKinds final : public StepObserver {
 public:
  // Is called for each step that sends or writes before healing, once it is counted.
  using Listener =
      std::function<void(World&, const HandlerStep&, const CountedKind&, const StepKinds&)>;

  explicit StepKinds(Listener listener) : listener_(std::move(listener)) {}
  void on_step(World& world, const HandlerStep& step) override;
  void on_other_call(const EffectList& effects) override { count_effects(effects); }

  uint64_t steps() const { return steps_; }
  // Counts the steps so far that match a trigger.
  uint32_t matches(const std::string& name, std::optional<uint32_t> after_writes) const;
  // Returns which of the world's messages, timers and picks have occurred, and the counts by type.
  // The clients' `disabled_timers` are left out unless they have occurred.
  Evidence evidence(World& world, const std::vector<std::string_view>& disabled_timers) const;

 private:
  struct CountedType {
    uint64_t tag = 0;
    uint64_t count = 0;
    std::string name;
  };

  void count_effects(const EffectList& effects);
  bool is_looking_for_records(World& world, NodeId node);
  void note_carried_types(const EffectList& effects);

  Listener listener_;
  NumberMap places_;  // in `kinds_`, by hash
  std::vector<CountedKind> kinds_;
  std::vector<uint64_t> node_tags_;  // by node: of its type
  uint64_t steps_ = 0;
  std::vector<CountedType> facts_, writes_;  // so few that a linear search is the fastest
  std::set<std::string_view> carried_;
  std::optional<std::set<std::string_view>> unseen_records_;
};

// Is equal for two messages or records of the same type.
uint64_t payload_tag(const Payload& payload);
// Is equal for two writes of the same operation, area and type.
uint64_t write_tag(const Effect& write);

}  // namespace ordain
