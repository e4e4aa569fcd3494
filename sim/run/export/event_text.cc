#include "sim/run/export/event_text.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/base/utf8.h"
#include "sim/check/named_call.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/run_values.h"
#include "sim/world/liveness_stop.h"

namespace ordain {
namespace {

std::string message_name(const TraceEvent& event) {
  return event.payload ? std::string(event.payload.name()) : "message";
}

std::string with_payload(std::string text, const TraceEvent& event, const Names& names,
                         JsonUse use) {
  constexpr size_t kLongestFields = 160;
  const std::string fields = print_message(event, names, kLongestFields, Digits::exact, use);
  return fields.empty() ? text : text + ": " + fields;
}

// "RequestVote from n1 to n2", for what happens to a message between its ends.
std::string message_on_link(const TraceEvent& event, const Names& names) {
  const MessageId id = message_of(event);
  return message_name(event) + " from " + names.node(id.from) + " to " + names.node(id.to);
}

// Returns the event's sentence without a leading "a ", "n1 " or "n1's ".
std::string sentence_without_node(const TraceEvent& event, const Names& names) {
  std::string sentence = unnamed_event_sentence(event, names);
  if (sentence.starts_with("a ")) return sentence.substr(2);
  if (!event.node.valid()) return sentence;
  for (const char* suffix : {" ", "'s "}) {
    const std::string subject = names.node(event.node) + suffix;
    if (sentence.starts_with(subject)) return sentence.substr(subject.size());
  }
  return sentence;
}

std::string timer_text(const TraceEvent& event, const Names& names) {
  constexpr uint64_t kLeastPackedKey = 65536;  // a key has no type, and so no display name
  const bool shows_key = event.a > 0 && event.a < kLeastPackedKey;
  const std::string key = shows_key ? " " + std::to_string(event.a) : "";
  const Duration cost{static_cast<int64_t>(event.b)};
  return "timer " + names.timer(event.node, event.detail) + key +
         (cost.ns == 0 ? "" : ", after " + approximate_duration(cost) + " of work");
}

std::string output_text(const TraceEvent& event) {
  const Output& file = event.payload.as<Output>();
  return "output " + file.name + ", " + count(file.contents.size(), "byte");
}

std::string message_text(const TraceEvent& event, const Names& names, JsonUse use) {
  switch (event.kind) {
    case EventKind::send:
      return with_payload("send " + message_name(event) + " to " + names.node(event.peer), event,
                          names, use);
    case EventKind::deliver:
      return with_payload("deliver " + message_name(event) + " from " + names.node(event.peer),
                          event, names, use);
    case EventKind::drop:
      return "drop " + message_on_link(event, names) + " (" + drop_cause_text(event) + ")";
    default:
      return std::string(enum_name(event.kind)) + " " + message_on_link(event, names);
  }
}

}  // namespace

std::string single_line(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const Utf8Character next = first_character(text);
    const char32_t c = next.code;
    const bool blank = c < 0x20 || (c >= 0x7f && c < 0xa0) || c == 0x2028 || c == 0x2029;
    append_utf8(out, blank ? U' ' : c);
    text.remove_prefix(next.size);
  }
  return out;
}

std::string count(uint64_t n, std::string_view noun) {
  return std::to_string(n) + " " + std::string(noun) + (n == 1 ? "" : "s");
}

std::string approximate_duration(Duration duration) {
  int64_t unit = 1;
  while (duration.ns / unit >= 1000 || duration.ns / unit <= -1000) unit *= 10;
  const int64_t digits = duration.ns / unit + duration.ns % unit * 2 / unit;
  return format_duration({digits * unit});
}

std::string drift_text(int64_t ppm) {
  const int64_t size = ppm < 0 ? -ppm : ppm;
  int64_t unit = 1;
  while (size / unit >= 100) unit *= 10;
  const int64_t rounded = (size + unit / 2) / unit * unit;
  std::string fraction = std::to_string(10'000 + rounded % 10'000).replace(0, 1, ".");
  fraction.erase(fraction.find_last_not_of("0.") + 1);
  return std::to_string(rounded / 10'000) + fraction + "%";
}

std::string words(std::string_view snake_name) {
  std::string out(snake_name);
  for (char& c : out) {
    if (c == '_') c = ' ';
  }
  return out;
}

std::string payload_text(const TraceEvent& event, const Names& names, size_t limit) {
  return print_message(event, names, limit, Digits::exact);
}

namespace {

std::string call_text(const Payload& body) {
  constexpr size_t kLongest = 60;
  if (!body) return "";
  const std::string fields = print_fields(ValueTree::of(body).root(), kLongest);
  return " " + std::string(body.name()) + (fields.empty() ? "" : ": " + fields);
}

std::string read_result_text(const OpEvent& op) {
  if (op.display.siblings.empty()) return op.has_value ? std::to_string(op.value) : "nil";
  std::string out;
  for (const int64_t value : op.display.siblings)
    out += (out.empty() ? "[" : ", ") + std::to_string(value);
  return out + "]";
}

}  // namespace

std::string side_text(const TraceEvent& partition, const Names& names) {
  std::string side;
  NodeBits{partition.b}.for_each(
      [&](NodeId node) { side += (side.empty() ? "" : " ") + names.node(node); });
  return side;
}

std::string node_list(const std::vector<NodeId>& nodes, const Names& names,
                      std::string_view separator) {
  constexpr size_t kListed = 12;
  std::string out;
  for (size_t i = 0; i < std::min(nodes.size(), kListed); ++i) {
    out.append(i == 0 ? "" : separator).append(names.node(nodes[i]));
  }
  return nodes.size() <= kListed ? out
                                 : out + " and " + std::to_string(nodes.size() - kListed) + " more";
}

std::string separation_text(const FaultNote& note, const Names& names) {
  if (note.sides.empty()) {
    return "drops messages from " + node_list(note.from, names) + " to " +
           node_list(note.to, names);
  }
  std::vector<std::string> sides;
  std::vector<NodeId> between = names.groups().servers();
  for (const std::vector<NodeId>& side : note.sides) {
    sides.push_back(node_list(side, names, ", "));
    std::erase_if(between, [&](NodeId node) {
      return std::find(side.begin(), side.end(), node) != side.end();
    });
  }
  const std::string out = "separates " + join(sides, sides.size() == 2 ? " from " : " | ");
  if (between.empty()) return out;
  if (sides.size() == 2 && note.sides[0].size() == 1 && note.sides[1].size() == 1)
    return "cuts the link between " + join(sides, " and ");
  return out + "; " + node_list(between, names, ", ") +
         (between.size() == 1 ? " reaches" : " reach") + " every side";
}

std::string fault_name_text(const TraceEvent& event) {
  if (!event.note || event.note->name.empty()) return "";
  std::string name = event.note->name;
  std::replace_if(
      name.begin(), name.end(), [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  return (event.note->ends ? " (end of \"" : " (\"") + name + "\")";
}

std::string drop_cause_text(const TraceEvent& drop) {
  if (drop.note && drop.note->strike == kLivenessStopId) {
    return drop.note->from.empty() ? "receiver stopped" : "sender stopped";
  }
  return words(enum_name(static_cast<DropCause>(drop.detail)));
}

bool is_wipe(const TraceEvent& event) {
  return event.kind == EventKind::disk_fault && event.b == 1 &&
         static_cast<DiskFault>(event.detail) == DiskFault::lost_write;
}

std::string operation_text(const OpEvent& op) {
  if (const check::NamedCall* call = check::named_call(op)) return call->text;
  const std::string name(shown_function(op));
  if (op.display.is_proposal) return name + " " + std::to_string(op.new_value);
  const std::string key = " k" + std::to_string(op.key);
  const std::string value = std::to_string(op.value);
  switch (op.function) {
    case Function::cas:
      return name + key + " " + value + " -> " + std::to_string(op.new_value);
    case Function::read:
    case Function::get:
    case Function::dequeue:
    case Function::pop:
      if (op.phase != OpPhase::ok) return name + key;
      return name + key + " = " + read_result_text(op);
    case Function::acquire:
      return name + key + (op.has_value ? ", token " + value : "");
    case Function::release:
      return name + key + ", token " + value;
    case Function::write:
      if (op.new_value == 0) return name + key + " = " + value;
      return name + key + " = " + value + ", token " + std::to_string(op.new_value);
    case Function::erase:
      return name + key;
    case Function::txn:
      if (!op.body.is<Transaction>()) return "txn";
      return name + " " + transaction_text(op.body.as<Transaction>(), op.phase == OpPhase::ok);
    case Function::call:
      return name + call_text(op.body);
    default:
      return name + key + " = " + value;
  }
}

std::string event_text(const TraceEvent& event, const Names& names) {
  return unnamed_event_text(event, names) + fault_name_text(event);
}

std::string matchable_event_text(const TraceEvent& event, const Names& names) {
  if (is_message_event(event.kind))
    return message_text(event, names, JsonUse::text) + fault_name_text(event);
  if (event.kind == EventKind::fact) return print_fact(event, names, Digits::exact, JsonUse::text);
  return event_text(event, names);
}

std::string unnamed_event_text(const TraceEvent& event, const Names& names) {
  const bool held = event.kind == EventKind::hold && event.payload;
  if (held || is_message_event(event.kind)) return message_text(event, names, JsonUse::long_text);
  switch (event.kind) {
    case EventKind::timer:
      return timer_text(event, names);
    case EventKind::write:
      return "write " + std::to_string(event.a) + ": " + count(event.b, "record");
    case EventKind::durable:
      return "write " + std::to_string(event.a) + " durable";
    case EventKind::output:
      return output_text(event);
    case EventKind::log:
      return (is_story_event(event) ? "story: " : "log: ") +
             with_generated_names(single_line(without_colours(event.payload.as<LogLine>().text)),
                                  names.groups());
    case EventKind::fact:
      return print_fact(event, names, Digits::exact);
    case EventKind::operation:
      return std::string(enum_name(event.op.phase)) + " " +
             with_story_words(operation_text(event.op), names.groups());
    default:
      return sentence_without_node(event, names);
  }
}

}  // namespace ordain
