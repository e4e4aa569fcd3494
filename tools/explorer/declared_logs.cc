#include "tools/explorer/declared_logs.h"

#include <algorithm>
#include <span>

#include "sim/base/text.h"
#include "sim/core/group_names.h"

namespace ordain::explorer {
namespace {

constexpr size_t kMostLogSlots = 200;    // the last ones
constexpr size_t kLongestSlotText = 80;  // bytes

void write_log_slot(const LogSlot& slot, JsonWriter& out) {
  out.begin_object();
  out.field("index", slot.index);
  out.field("label", slot.label);
  if (!slot.phase.empty()) out.field("phase", slot.phase);
  if (slot.committed) out.field("committed", true);
  out.field("term", slot.term);
  if (slot.quorum > 0) {
    out.field("votes", slot.votes);
    out.field("quorum", slot.quorum);
  }
  if (!slot.id.empty()) out.field("id", slot.id);
  if (slot.compacted) out.field("compacted", true);
  out.end_object();
}

}  // namespace

DeclaredLogs::DeclaredLogs(const Registry& registry, const Scenario& scenario) {
  for (const ScenarioGroup& group : scenario.groups) {
    readers_.emplace_back();
    const Protocol& protocol = *registry.find(group.protocol);
    if (protocol.truth) protocol.truth(group.plan, *this);
  }
}

void DeclaredLogs::add_log_reader(detail::LogReader reader) {
  readers_.back().push_back(std::move(reader));
}

std::optional<std::vector<LogSlot>> DeclaredLogs::of(const World& world, NodeId node) const {
  const uint16_t group = world.groups().of(node);
  for (const detail::LogReader& read : readers_[group]) {
    const NodeTable& table = world.table(node).inner_table(world.groups()[group].inside(node));
    std::optional<std::vector<LogSlot>> slots = read(table, world.slot(node));
    if (!slots) continue;
    std::stable_sort(slots->begin(), slots->end(),
                     [](const LogSlot& a, const LogSlot& b) { return a.index < b.index; });
    const GroupNames names(world.groups(), group);
    for (LogSlot& slot : *slots) {
      for (std::string* text : {&slot.label, &slot.phase})
        *text = shortened(names.sentence(*text), kLongestSlotText);
    }
    return slots;
  }
  return std::nullopt;
}

void DeclaredLogs::write(const World& world, NodeId node, JsonWriter& out) const {
  const std::optional<std::vector<LogSlot>> slots = of(world, node);
  if (!slots) return;
  out.key("log");
  out.begin_object();
  if (slots->size() > kMostLogSlots) out.field("left_out", slots->size() - kMostLogSlots);
  out.key("slots");
  out.begin_array();
  for (const LogSlot& slot : std::span(*slots).last(std::min(slots->size(), kMostLogSlots)))
    write_log_slot(slot, out);
  out.end_array();
  out.end_object();
}

// An id that is a number could be any number of a sentence.
void EntryLabels::learn(const DeclaredLogs& logs, const World& world, NodeId node) {
  for (LogSlot& slot : logs.of(world, node).value_or(std::vector<LogSlot>())) {
    if (slot.id.find_first_not_of("0123456789") != slot.id.npos)
      labels_[slot.id] = std::move(slot.label);
  }
}

std::string EntryLabels::apply(const std::string& text) const {
  std::string out;
  for (size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find_first_of(" ,;:", at), text.size());
    const std::string word = text.substr(at, end - at);
    const auto label = labels_.find(word);
    out += label == labels_.end() ? word : '"' + label->second + '"';
    out += text.substr(end, 1);
  }
  return out;
}

}  // namespace ordain::explorer
