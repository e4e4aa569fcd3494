// Faults that wait for one message of a program, and then delay it, duplicate it, or reset its
// connection. Like a kill at a crash point, such a fault is injected in an event of its own.
#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/frame.h"
#include "sim/fault/targets.h"
#include "sim/world/parts/message_faults.h"

namespace ordain::detail {
namespace {

const Packet* packet_in(const Pending& message) {
  const Payload& payload = message.payload;
  return payload.is<cluster::Frame>() ? &payload.as<cluster::Frame>().packet : nullptr;
}

std::optional<MessageFaults::Flow> tcp_flow_of(const Pending& message) {
  const Packet* packet = packet_in(message);
  if (packet == nullptr || packet->kind == PacketKind::datagram) return std::nullopt;
  return MessageFaults::Flow{message.from, message.node, packet->from_port, packet->to_port};
}

// The messages with which a test starts its nodes are never selected. Those of Maelstrom's clients
// are selected only by name, because their links are reliable.
bool may_select(const Action& action, const Pending& message, const Links& links) {
  const MessageFault& fault = *message_fault(action);
  const Groups& groups = *links.env.groups;
  const Packet* packet = packet_in(message);
  if (packet != nullptr ? packet->data.empty() : groups.is_cluster_file()) return false;
  if (fault.effect == MessageEffect::reset && !tcp_flow_of(message)) return false;
  const auto is_end = [&](NodeId node, bool is_named, const Target& end) {
    return is_named ? is_listed(node, end.nodes)
                    : packet != nullptr || !is_listed(node, groups.clients());
  };
  return is_end(message.from, fault.names_senders, *action.target()) &&
         is_end(message.node, fault.names_receivers, *action.other()) &&
         links.nodes.status(message.node).up &&
         fault.pattern.matches(message.payload, groups, message.channel);
}

// Each doubling of the delay is equally likely, because the program's timeouts are unknown.
Duration sampled_delay(const MessageFault& fault, StrikeId id, const Choices& choices) {
  if (fault.longest <= fault.by) return fault.by;
  int64_t halvings = 0;
  while ((fault.longest.ns >> (halvings + 1)) > fault.by.ns) ++halvings;
  const int64_t high =
      fault.longest.ns >> choose_between(FaultAspect::amount, 0, halvings, id, choices);
  const int64_t delay = choose_between(FaultAspect::amount, high / 2, high, id, choices, 1);
  return std::max(fault.by, Duration{delay - delay % milliseconds(1).ns});
}

std::string single_fault_sentence(const MessageFault& fault, const Pending& message,
                                  const Groups& nodes) {
  constexpr size_t kLongestType = 40;
  const std::string from = nodes.name(message.from), to = nodes.name(message.node);
  if (fault.effect == MessageEffect::reset) {
    return "a connection is reset, and data from " + from + " to " + to + " is lost";
  }
  const bool delays = fault.effect == MessageEffect::delay;
  std::string subject = shortened(std::string(message.payload.name()), kLongestType);
  if (packet_in(message) != nullptr) subject = tcp_flow_of(message) ? "TCP data" : "a datagram";
  return subject + " from " + from + " to " + to +
         (delays ? " is delayed by " : " is duplicated, with a delay of ") +
         format_duration(fault.by);
}

// Acts like a firewall, which discards the segment and sends a reset to both ends.
std::vector<MessageFaults::Send> resets_for(const Pending& message) {
  std::vector<MessageFaults::Send> out;
  const auto add = [&](NodeId from, NodeId to, const Packet& packet) {
    Effect& effect = out.emplace_back(MessageFaults::Send{from, {}}).effect;
    effect.channel = message.channel;
    effect.to = to;
    effect.payload = Payload::make(cluster::Frame::of(packet));
  };
  Packet lost = message.payload.as<cluster::Frame>().packet;
  if (const auto refusal = refusal_of(lost)) add(message.node, message.from, *refusal);
  lost.kind = PacketKind::reset;
  lost.data.clear();
  add(message.from, message.node, lost);
  return out;
}

}  // namespace

// A recurring rule has at most one fault waiting, so that its faults do not pile up in a silence.
void MessageFaults::await(StrikeId id, const Action& action, const std::string& name, Time now) {
  std::erase_if(waits_,
                [&](const Wait& wait) { return wait.id.rule == id.rule && !wait.selected; });
  waits_.push_back({id, action, name, now});
}

std::vector<StrikeId> MessageFaults::offer_to_waits(const Links& links, const Pending& message) {
  std::vector<StrikeId> out;
  if ((message.flags & kCopy) != 0) return out;
  for (Wait& wait : waits_) {
    if (wait.selected || !may_select(wait.action, message, links)) continue;
    const MessageFault& fault = *message_fault(wait.action);
    const std::string type(message.payload.name());
    ++wait.matches_by_link_and_type[{message.from, message.node, type}];
    if (++wait.matches < fault.nth ||
        !happens(links.env.choices, wait.id, wait.matches, fault.chance))
      continue;
    wait.selected = Name{message.from, message.node, message.number};
    out.push_back(wait.id);
  }
  return out;
}

void MessageFaults::queue_behind_delayed(Scheduler& queue, uint32_t slot) const {
  const std::optional<MessageFaults::Flow> flow = tcp_flow_of(queue[slot]);
  const auto delayed = flow ? delayed_until_.find(*flow) : delayed_until_.end();
  if (delayed != delayed_until_.end() && queue[slot].time < delayed->second) {
    queue.requeue(slot, delayed->second);
  }
}

std::vector<MessageFaults::Send> MessageFaults::end_wait(const Links& links, StrikeId id) {
  const auto found = std::find_if(waits_.begin(), waits_.end(),
                                  [&](const Wait& one) { return one.id.packed() == id.packed(); });
  const Wait wait = std::move(*found);
  waits_.erase(found);
  const std::vector<uint32_t> slots =
      links.env.queue.find(PendingKind::message, [&](const Pending& one) {
        return (one.flags & (kArrived | kCopy)) == 0 &&
               wait.selected == Name{one.from, one.node, one.number};
      });
  if (slots.empty()) return {};  // it had no delay, or another fault has taken it
  const Pending message = links.env.queue[slots.front()];
  const MessageFault& fault = record(links, wait, message);
  const Duration delay = message.time - links.env.now() + fault.by;
  if (fault.effect == MessageEffect::delay) links.transport.note_delayed();
  if (fault.effect == MessageEffect::reset) {
    links.transport.note_dropped(links.env, message, DropCause::loss, true);
    links.env.queue.release(slots.front());
    return resets_for(message);
  }
  if (fault.effect == MessageEffect::duplicate) {
    intercept(links, links.transport.duplicate(links.env, message, delay));
  } else if (const auto flow = tcp_flow_of(message)) {
    // Its retransmissions must wait too, or no delay could exceed their timeout.
    delayed_until_[*flow] = links.env.now() + delay;
    const auto follows = [&](const Pending& one) {
      return tcp_flow_of(one) == flow && one.number >= message.number;
    };
    for (const uint32_t slot : links.env.queue.find(PendingKind::message, follows))
      queue_behind_delayed(links.env.queue, slot);
  } else {
    links.env.queue.requeue(slots.front(), links.env.now() + delay);
  }
  return {};
}

// Records a fault that selects the same message without any random choice, and returns it.
const MessageFault& MessageFaults::record(const Links& links, const Wait& wait,
                                          const Pending& message) {
  const auto fault = std::make_shared<MessageFault>(*message_fault(wait.action));
  fault->by = fault->longest = sampled_delay(*fault, wait.id, links.env.choices);
  fault->names_senders = fault->names_receivers = true;
  fault->pattern.type = message.payload.name();
  fault->nth = wait.matches_by_link_and_type.at({message.from, message.node, fault->pattern.type});
  fault->chance = {1, 1};
  fault->waited_from = wait.from;
  FaultNote note;
  note.strike = wait.id.packed();
  note.name = wait.name;
  note.from = {message.from};
  note.to = {message.node};
  note.messages = single_fault_sentence(*fault, message, *links.env.groups);
  const Action action =
      faults::Link{{TargetKind::nodes, note.from}, {TargetKind::nodes, note.to}, {}, 0, fault};
  const uint32_t index =
      links.faults.add({links.env.now(), wait.id, note.from, {}, note.name, action, {}});
  links.faults[index].messages = 1;
  // Copies are counted among the messages.
  if (fault->effect != MessageEffect::duplicate) links.env.count_fault(action.text().name);
  auto& trace = links.env.trace;
  trace.plain(links.env.now(), EventKind::link, kSingleMessageFault, message.from, note.strike,
              static_cast<uint64_t>(fault->by.ns));
  if (trace.recording()) {
    trace.annotate(trace.count() - 1, std::make_shared<const FaultNote>(std::move(note)));
  }
  return *fault;
}

}  // namespace ordain::detail
