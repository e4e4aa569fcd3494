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
  // Moves such evidence into that of the whole run, which has none of these counts yet.
  static void move_evidence(Evidence& of_steps, Evidence& of_run);

 private:
  class TypeCounter {
   public:
    template <class Name>
    void count(uint64_t tag, const Name& name) {
      uint32_t place = places_.find(tag);
      if (place == NumberMap::kNone) place = add(tag, name());
      ++counts_[place].second;
    }
    const std::vector<std::pair<std::string, uint64_t>>& counts() const { return counts_; }

   private:
    uint32_t add(uint64_t tag, std::string_view name);

    NumberMap places_;  // in `counts_`, by tag
    std::vector<std::pair<std::string, uint64_t>> counts_;
  };

  // The types that a step has sent and written, as sets of bits, so that a loop gives one kind
  // however often it runs.
  struct EffectBits {
    uint64_t sent = 0, written = 0;
  };

  EffectBits count_effects(const EffectList& effects);
  void tag_nodes(const World& world);
  bool is_looking_for_records(World& world, NodeId node);
  void note_carried_types(const EffectList& effects);

  Listener listener_;
  NumberMap places_;  // in `kinds_`, by hash
  std::vector<CountedKind> kinds_;
  std::vector<uint64_t> node_tags_;  // by node: of its type
  uint64_t steps_ = 0;
  TypeCounter facts_, writes_;
  std::set<std::string_view> carried_;
  std::optional<std::set<std::string_view>> unseen_records_;
};

// Is equal for two messages or records of the same type.
inline uint64_t payload_tag(const Payload& payload) {
  const MessageType* type = payload.type();
  if (type == nullptr) return 0;
  return type->name_of != nullptr ? name_tag(payload.name()) : type->tag;
}
// Is equal for two writes of the same operation, area and type.
uint64_t write_tag(const Effect& write);

}  // namespace ordain
