#include "tools/explorer/played_messages.h"

#include <algorithm>

#include "sim/story/story.h"
#include "sim/world/message_in_flight.h"
#include "sim/world/world.h"
#include "tools/explorer/editable_fields.h"

namespace ordain::explorer {
namespace {

class MessageEntries {
 public:
  MessageEntries(std::vector<MessageInFlight> all, const Names& names, const GrowingStory& story)
      : queued_(std::move(all)), names_(names), nodes_(story.scenario().nodes), story_(story) {
    std::stable_sort(queued_.begin(), queued_.end(), [](const auto& a, const auto& b) {
      return std::pair(a.is_held, a.order) < std::pair(b.is_held, b.order);
    });
  }

  // A selector misses held messages, and a cluster's types are not those of its payloads. Such
  // messages keep their `id`.
  Value of(const MessageInFlight& message, const Value& id) const {
    const bool is_selected = !message.is_held && nodes_.subject() != TestSubject::cluster;
    const Value named = is_selected ? selector(message) : id;
    Value out = Value::object().with("drop", Value::object().with("drop", named));
    if (message.is_held) return std::move(out).with("release", release(message, id));
    Value& hold = out.set("hold", Value::object().with("hold", named));
    if (!is_selected) return out;
    hold.set("name", Value::string(unused_name(message)));
    out.set("duplicate", Value::object().with("duplicate", named));
    out.set("delay",
            Value::object().with("delay", Value(named).with("by", Value::string("100ms"))));
    return out;
  }

  // A lie also selects held messages, after the others. The user adds its "set".
  Value lie(const MessageInFlight& message) const {
    return Value::object().with("lie", selector(message));
  }

 private:
  // A fault cannot name an operator, and it extends a node to its host.
  bool can_name(NodeId node) const { return nodes_.find(names_.node(node)) == node; }
  bool selects(NodeId named, NodeId other) const {
    return named == other || nodes_.first_on_host(named) == nodes_.first_on_host(other);
  }

  Value selector(const MessageInFlight& message) const {
    const bool has_from = can_name(message.from), has_to = can_name(message.to);
    std::set<MessageId> matches;  // copies count once
    for (const MessageInFlight& other : queued_) {
      if (other.payload.name() != message.payload.name() ||
          (has_from && !selects(message.from, other.from)) ||
          (has_to && !selects(message.to, other.to)))
        continue;
      matches.insert({other.from, other.to, other.number});
      if (matches.contains({message.from, message.to, message.number})) break;
    }
    Value out = Value::object().with("message", Value::string(std::string(message.payload.name())));
    if (has_from) out.set("from", Value::string(names_.node(message.from)));
    if (has_to) out.set("to", Value::string(names_.node(message.to)));
    return std::move(out).with("nth", Value::number(static_cast<int64_t>(matches.size())));
  }

  std::string unused_name(const MessageInFlight& message) const {
    const std::string plain = "the hold of " + std::string(message.payload.name()) + " from " +
                              names_.node(message.from) + " to " + names_.node(message.to);
    const std::vector<FaultRule>& rules = story_.scenario().story->rules;
    std::string out = plain;
    const auto has_it = [&](const FaultRule& rule) { return rule.name == out; };
    for (int use = 2; std::any_of(rules.begin(), rules.end(), has_it); ++use)
      out = plain + " (" + std::to_string(use) + ")";
    return out;
  }

  Value release(const MessageInFlight& message, const Value& id) const {
    if (message.is_held_by_number) return Value::object().with("release", id);
    const auto holder =
        std::find_if(message.holders.rbegin(), message.holders.rend(), is_story_rule);
    if (holder != message.holders.rend()) {
      const FaultRule& rule =
          *story_.scenario().story->entries[entry_of_rule(*holder)].fault.example;
      if (!rule.name.empty() && rule.trigger.times == 1)
        return Value::object().with("end", Value::string(rule.name));
    }
    return Value::object().with("release", Value::string("all"));
  }

  std::vector<MessageInFlight> queued_;
  const Names& names_;
  const Groups& nodes_;
  const GrowingStory& story_;
};

}  // namespace

void PlayedMessages::take(const TraceEvent& event) {
  if (event.kind == EventKind::hold && event.payload)
    holds_.emplace(MessageId{event.node, event.peer, event.a}, event.time);
  if (event.kind != EventKind::send || event.node == event.peer) return;
  std::vector<uint32_t>& link = sends_[{event.node, event.peer}];
  link.resize(std::max<size_t>(link.size(), event.a + 1));
  link[event.a] = static_cast<uint32_t>(event.number);
}

Value PlayedMessages::list(World& world, const OpenedRun& run, const GrowingStory& story) const {
  constexpr size_t kMostListed = 1'000;
  const std::vector<MessageInFlight> all = world.messages_in_flight();
  const MessageEntries entries(all, run.names(), story);
  Value out = Value::array();
  std::set<uint32_t> listed;
  for (const MessageInFlight& message : all) {
    const auto link = sends_.find({message.from, message.to});
    if (link == sends_.end() || message.number >= link->second.size()) continue;
    const uint32_t event = link->second[message.number];
    if (listed.size() == kMostListed || !listed.insert(event).second) continue;
    const std::string from = run.names().node(message.from), to = run.names().node(message.to);
    const Value id = Value::string(from + ">" + to + "#" + std::to_string(message.number));
    Value& one = out.items.emplace_back(Value::object());
    one.set("id", id);
    one.set("type", Value::string(std::string(message.payload.name())));
    one.set("from", Value::string(from));
    one.set("to", Value::string(to));
    one.set("event", Value::number(event));
    one.set("sent_ns", Value::number(static_cast<int64_t>(run.columns().times()[event])));
    one.set("due_ns", Value::number(message.due.ns));
    one.set("held", Value::boolean(message.is_held));
    const auto hold = holds_.find({message.from, message.to, message.number});
    if (hold != holds_.end() && hold->second <= world.now())
      one.set("held_ns", Value::number(hold->second.ns));
    one.set("entries", entries.of(message, id));
    if (!world.is_faulty(message.from)) continue;
    one.find("entries")->set("lie", entries.lie(message));
    one.set("fields",
            editable_fields(message.payload, FieldText(world.groups(), world.group(message.from))));
  }
  return out;
}

}  // namespace ordain::explorer
