// Faults and triggers that select messages by their type and fields.
#pragma once

#include <functional>
#include <string>

#include "sim/core/group.h"
#include "sim/core/payload.h"
#include "sim/fault/fault_spec.h"
#include "sim/fault/field_conditions.h"

namespace ordain {

inline constexpr std::string_view kAnyMessage = "*";

struct MessagePattern {
  std::string type{kAnyMessage};
  std::string where{};  // the conditions on its fields, as JSON; empty: none
  std::shared_ptr<const FieldConditions> fields{};           // evaluates `where`
  std::function<std::string(const Binding&)> bound_where{};  // null without a story's name or role

  // `channel` is the group whose node ids the message contains.
  bool matches(const Payload& message, const Groups& groups, uint16_t channel) const;
};

enum class MessageEffect : uint8_t { drop, delay, duplicate, hold, reset, lie };

class ChosenLie;  // chosen_lie.h

// The detail of the EventKind::link that reports a single fault. Its `b` is the delay.
inline constexpr uint8_t kSingleMessageFault = 2;

// A Link or Hold carries this, and has the two ends.
struct MessageFault {
  MessageEffect effect = MessageEffect::drop;
  MessagePattern pattern{};
  // An end that is not named is any node. The target `all` would leave out the clients.
  bool names_senders = false, names_receivers = false;
  uint32_t nth = 1;    // the first match that is affected
  uint32_t count = 0;  // of the matches that are affected; 0: unlimited
  Ratio chance{1, 1};
  Duration by{};  // the added delay of the message, or of its copy
  // The fault waits for one new message of a program, and counts as injected only then.
  bool single = false;
  Duration longest{};  // each delay is sampled between `by` and this
  Time waited_from{};  // single, once injected: a fault that is due then selects the same message
  std::shared_ptr<const ChosenLie> lie{};  // the new values of the fields
};

// The sender, or the receiver, is the `reporter`. The sends of one handler are a single match.
struct MessageTrigger {
  bool at_receiver = false;
  MessagePattern pattern{};
  std::optional<Target> from{}, to{};  // resolved for each message; unset: any node
  bool sampled = false;                // a match counts with a chance that favours rare types
};

// Returns null for an action that selects no messages.
const MessageFault* message_fault(const Action& action);
bool awaits_single_message(const Action& action);
const ActionText& message_fault_text(MessageEffect effect);
// Returns whether the rule's trigger or action depends on single messages.
bool involves_messages(const FaultRule& rule);

// These require an action that selects messages, and whose targets are resolved.
// Returns a phrase such as "the next 2 Accept messages from n1".
std::string selection_phrase(const Action& action, const Groups& nodes);
std::string message_fault_sentence(const Action& action, const Groups& nodes, bool ends);
// Returns "n2, n3", or for many nodes their number.
std::string short_node_list(const std::vector<NodeId>& some, const Groups& nodes);

}  // namespace ordain
