// Applies a `lie` to the messages that it selects, in the queue and among the held ones.
#include "sim/core/deviation.h"
#include "sim/fault/chosen_lie.h"
#include "sim/story/story_director.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/message_faults.h"

namespace ordain {
namespace {

ChosenLie::Outcome try_lie(World& world, const ChosenLie& lie, NodeId sender, const Payload& truth,
                           uint16_t channel) {
  if (!world.is_faulty(sender)) return {{}, why_honest(world, sender)};
  const Groups& groups = world.groups();
  const Signer liar{groups[world.group(sender)].inside(sender), world.group(sender)};
  return lie.apply(truth, liar, ByzantineFaults::heard(world, sender), FieldText(groups, channel));
}

}  // namespace

std::string why_honest(const World& world, NodeId node) {
  if (world.is_faulty(node)) return "";
  const std::string name = world.groups().name(node);
  if (!world.groups().is_server(node)) return name + " is a client, and only servers can lie";
  return name + R"( is honest; add {"byzantine": ")" + name + R"("} first)";
}

void MessageFaults::tell_lie(Selection& selection, Pending& message) {
  if (!chooses(selection, message)) return;
  const Name name{message.from, message.node, message.number};
  if (!selection.affected.emplace(name, (message.flags & kCopy) != 0).second) return;
  if (const auto earlier = selection.told.find(name); earlier != selection.told.end()) {
    message.payload = earlier->second;
    return;
  }
  StruckFault& struck = world_.struck_[selection.strike];
  const auto [told, obstacle] =
      try_lie(world_, *fault_of(selection).lie, message.from, message.payload, message.channel);
  if (!told) {
    // A heartbeat may lack a whole list, so a longer reason is usually about a deeper field.
    if (obstacle.size() > struck.obstacle.size()) struck.obstacle = obstacle;
    return;
  }
  struck.changed = true;
  const Payload& truth = state_.truths.try_emplace(name, message.payload).first->second;
  world_.record_deviation(message.from, message.node, message.channel,
                          {DeviationKind::lies, truth, told}, message.number);
  message.payload = selection.told[name] = told;
}

void MessageFaults::tell_lie_in_held(Selection& selection) {
  for (World::HeldMessage& held : world_.held_messages_) {
    Pending message;
    message.payload = held.payload;
    message.number = held.number;
    message.node = held.to;
    message.from = held.from;
    message.flags = held.flags;
    message.channel = held.channel;
    tell_lie(selection, message);
    held.payload = message.payload;
  }
}

std::string MessageFaults::why_untold(const MessageFault& fault, NodeId sender) const {
  const uint16_t channel = world_.group(sender);
  std::string reason = why_honest(world_, sender);
  for (const MessageInFlight& message : StoryDirector(world_).messages()) {
    if (message.from != sender || !fault.pattern.matches(message.payload, world_.groups(), channel))
      continue;
    reason = try_lie(world_, *fault.lie, sender, message.payload, channel).obstacle;
    if (reason.empty()) break;
  }
  return reason;
}

}  // namespace ordain
