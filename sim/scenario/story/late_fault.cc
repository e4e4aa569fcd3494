#include "sim/scenario/story/late_fault.h"

#include "sim/base/strings.h"
#include "sim/scenario/faults/lie_reader.h"
#include "sim/scenario/regions.h"
#include "sim/scenario/story/message_pattern.h"

namespace ordain {
namespace late_fault {
namespace {

// Returns null for a fault without sides.
LateSides::Sides* sides_of(Action& fault) {
  if (auto* partition = fault.as<faults::Partition>()) return &partition->groups;
  auto* byzantine = fault.as<faults::Byzantine>();
  return byzantine != nullptr ? &byzantine->twins : nullptr;
}

// Requires a fault that selects messages.
std::shared_ptr<const MessageFault>& messages_of(Action& fault) {
  auto* hold = fault.as<faults::Hold>();
  return hold != nullptr ? hold->messages : fault.as<faults::Link>()->messages;
}

void bind_trigger(Trigger& trigger, const Binding& binding) {
  if (!trigger.message) return;
  MessageTrigger bound = *trigger.message;
  if (bound.from) binding.splice(bound.from->nodes);
  if (bound.to) binding.splice(bound.to->nodes);
  trigger.message = std::make_shared<const MessageTrigger>(std::move(bound));
}

class UnboundFault {
 public:
  UnboundFault(const At& at, const FaultContext& context, Reading& reading)
      : rule_(read_fault(at, context, reading)) {
    const LateSides::Sides* sides = sides_of(rule_.action);
    for (const char* pointer : {"/partition/groups", "/byzantine/twins"}) {
      const Value* list = at.value.at_pointer(pointer);
      if (list != nullptr && sides != nullptr) sides_.emplace(*list, *sides, reading.nodes());
    }
    if (const Value* side = at.value.at_pointer("/partition/isolate"))
      isolates_region_ = names_region(*side, reading.nodes());
    if (const Value* set = at.value.at_pointer("/lie/set"))
      lie_text_ = bound_text({*set, &at, "/lie/set"}, reading);
  }

  FaultRule operator()(Binding& binding) const {
    FaultRule out = rule_;
    Action& fault = out.action;
    bind_trigger(out.trigger, binding);
    for (Target* end : {fault.target(), fault.other()}) {
      if (end != nullptr) binding.splice(end->nodes);
    }
    if (auto* crash = fault.as<faults::Crash>(); crash != nullptr && crash->unsent_to)
      binding.splice(crash->unsent_to->nodes);
    if (out.crash_point && out.crash_point->node)
      out.crash_point->node = binding.one(*out.crash_point->node);
    if (sides_) *sides_of(fault) = sides_->bound(binding);
    if (isolates_region_) isolate_region(binding.nodes(), fault);
    if (const MessageFault* written = message_fault(fault)) {
      MessageFault bound = *written;
      bind_servers(bound.pattern, binding);
      if (lie_text_) bound.lie = bound_lie(*bound.lie, lie_text_(binding), binding);
      messages_of(fault) = std::make_shared<const MessageFault>(std::move(bound));
    }
    return out;
  }

 private:
  FaultRule rule_;
  std::optional<LateSides> sides_;
  bool isolates_region_ = false;
  std::function<std::string(const Binding&)> lie_text_;  // null unless a new value is bound late
};

}  // namespace
}  // namespace late_fault

Unbound<FaultRule> read_late_fault(const At& at, const FaultContext& context, Reading& reading) {
  return late_fault::UnboundFault(at, context, reading);
}

LateSides::LateSides(const Value& list, Sides sides, const Groups& nodes)
    : sides_(std::move(sides)), single_(sides_.size()) {
  for (size_t i = 0; i < sides_.size(); ++i) {
    const Value& side = list.items.at(i);
    if (!side.is(Value::Kind::string) || sides_[i].empty()) continue;
    if (is_placeholder(sides_[i].front()) || nodes.find(side.text)) single_[i] = sides_[i].front();
  }
}

LateSides::Sides LateSides::bound(const Binding& binding) const {
  Sides out;
  std::vector<NodeId> alone = single_;
  for (size_t i = 0; i < sides_.size(); ++i) {
    if (!is_placeholder(single_[i])) {
      binding.splice(out.emplace_back(sides_[i]));
      continue;
    }
    for (const NodeId server : binding.servers(single_[i])) {
      if (!is_listed(server, alone)) out.push_back({alone.emplace_back(server)});
    }
  }
  return out;
}

void LateSides::require(const At& at, bool (*fit)(const Sides&), const Problem& problem,
                        Reading& reading) const {
  std::vector<NodeId> all;
  for (const std::vector<NodeId>& side : sides_) all.insert(all.end(), side.begin(), side.end());
  check_servers(at, all, reading,
                [sides = *this, fit, problem](const std::vector<NodeId>&, Binding& binding) {
                  if (!fit(sides.bound(binding))) binding.refuse(problem);
                });
}

}  // namespace ordain
