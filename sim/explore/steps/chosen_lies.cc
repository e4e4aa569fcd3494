// The parts of SteppedCluster and Timetable that replay the changes of a `lie` fault. A lie belongs
// to the step that delivers its message. In the timed run, it is a fault that selects only that
// one.
#include <utility>

#include "sim/explore/steps/cluster.h"
#include "sim/world/lies.h"

namespace ordain::stepwise {

// A lie that does not apply to the message, or whose sender is honest, has no effect.
void SteppedCluster::tell_lies(const Step& delivery, Message& message) {
  if (message.copy) return;  // it equals its original
  const auto& [from, to, cause, changes] = *delivery.lies;
  if (delivery.from != from || delivery.node != to || message.cause != cause) return;
  for (const std::shared_ptr<const ChosenLie>& lie : changes) {
    Payload told =
        try_lie(*lie, groups_, population_, delivery.from, message.payload, message.channel).told;
    if (!told) continue;
    message.payload = std::move(told);
    if (timetable_ != nullptr)
      timetable_->is_changed({delivery.from, delivery.node, message.number}, lie);
  }
}

void Timetable::is_sent_by_liar(const MessageName& message, const Payload& truth) {
  liars_types_[message] = truth.name();
}

void Timetable::is_changed(const MessageName& message, std::shared_ptr<const ChosenLie> lie) {
  lies_.emplace(message, std::move(lie));
}

// A fault does not count the messages that their link loses.
void Timetable::add_rules_of_lies() {
  for (const auto& [message, lie] : std::exchange(lies_, {})) {
    MessageFault fault{.effect = MessageEffect::lie,
                       .pattern = {liars_types_.at(message)},
                       .names_senders = true,
                       .names_receivers = true,
                       .count = 1,
                       .lie = lie};
    for (MessageName other{message.from, message.to, 1}; other < message; ++other.number)
      fault.nth += liars_types_.at(other) == fault.pattern.type && !has_lost(other) ? 1 : 0;
    faults.emplace_back().action =
        faults::Link{{TargetKind::nodes, {message.from}},
                     {TargetKind::nodes, {message.to}},
                     {},
                     0,
                     std::make_shared<const MessageFault>(std::move(fault))};
  }
}

}  // namespace ordain::stepwise
