#include "sim/fault/message_fault.h"

#include "sim/base/text.h"

namespace ordain {

bool MessagePattern::matches(const Payload& message, const Groups& groups, uint16_t channel) const {
  if (type != kAnyMessage && type != message.name()) return false;
  return !fields || fields->hold({nullptr, &message, groups, channel});
}

const MessageFault* message_fault(const Action& action) {
  if (const auto* link = action.as<faults::Link>()) return link->messages.get();
  const auto* hold = action.as<faults::Hold>();
  return hold != nullptr ? hold->messages.get() : nullptr;
}

bool awaits_single_message(const Action& action) {
  const MessageFault* fault = message_fault(action);
  return fault != nullptr && fault->single;
}

bool involves_messages(const FaultRule& rule) {
  const auto* crash = rule.action.as<faults::Crash>();
  return rule.trigger.message || (crash != nullptr && crash->unsent_to) ||
         message_fault(rule.action) != nullptr;
}

std::string short_node_list(const std::vector<NodeId>& some, const Groups& nodes) {
  constexpr size_t kMostNamed = 6;
  if (some.size() > kMostNamed) return std::to_string(some.size()) + " nodes";
  std::string out;
  for (const NodeId node : some) out += (out.empty() ? "" : ", ") + nodes.name(node);
  return out;
}

namespace {

std::string selected_messages(const MessageFault& fault) {
  constexpr size_t kLongestConditions = 80;
  const MessagePattern& pattern = fault.pattern;
  std::string out = pattern.type == kAnyMessage ? "" : pattern.type + " ";
  out += fault.count == 1 ? "message" : "messages";
  if (fault.single) {
    out = "one " + out;
  } else if (fault.nth > 1) {
    out += " " + std::to_string(fault.nth);
    if (fault.count > 1) out += " to " + std::to_string(uint64_t{fault.nth} + fault.count - 1);
  } else if (fault.count > 0) {
    out = "the next " + (fault.count > 1 ? std::to_string(fault.count) + " " : "") + out;
  }
  if (fault.chance.num != fault.chance.den) out = format_ratio(fault.chance) + " of " + out;
  if (!pattern.where.empty()) out += " with " + shortened(pattern.where, kLongestConditions);
  return out;
}

std::string receivers_phrase(const Action& action, const Groups& nodes) {
  if (!message_fault(action)->names_receivers) return "";
  return " to " + short_node_list(action.other()->nodes, nodes);
}

}  // namespace

std::string selection_phrase(const Action& action, const Groups& nodes) {
  const MessageFault& fault = *message_fault(action);
  std::string out = selected_messages(fault);
  if (fault.names_senders) out += " from " + short_node_list(action.target()->nodes, nodes);
  return out + receivers_phrase(action, nodes);
}

std::string message_fault_sentence(const Action& action, const Groups& nodes, bool ends) {
  const MessageFault& fault = *message_fault(action);
  const std::string selected = selection_phrase(action, nodes);
  if (ends) return std::string(action.text().noun) + selected + " ends";
  if (fault.lie) {
    return short_node_list(action.target()->nodes, nodes) + " will lie in " +
           selected_messages(fault) + receivers_phrase(action, nodes);
  }
  std::string by = " by " + format_duration(fault.by);
  if (fault.longest > fault.by) by += " to " + format_duration(fault.longest);
  return "the network will " + std::string(action.text().name) + " " + selected +
         (fault.effect == MessageEffect::delay ? by : "");
}

}  // namespace ordain
