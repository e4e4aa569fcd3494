#include "tools/cli/talk.h"

#include <algorithm>
#include <vector>

#include "sim/run/export/event_text.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

constexpr size_t kLines = 8;

}  // namespace

void Talk::take(const TraceEvent& event) {
  if (event.kind == EventKind::phase) healed_ = event.a == 1;
  if (!healed_ || event.kind != EventKind::deliver || !event.payload) return;
  if (event.peer == event.node) return;  // a note to itself
  Said& said = said_[{event.peer, event.node, std::string(event.payload.name())}];
  ++said.times;
  said.last = event;
}

std::string Talk::text(const Palette& palette) const {
  std::vector<decltype(said_)::const_pointer> order;
  for (const auto& entry : said_) order.push_back(&entry);
  std::stable_sort(order.begin(), order.end(),
                   [](const auto* a, const auto* b) { return a->second.times > b->second.times; });
  if (order.size() > kLines) order.resize(kLines);
  if (order.empty()) return "";
  std::string out = "\nThe most frequent messages of the liveness phase:\n";
  for (const auto* entry : order) {
    const auto& [from, to, type] = entry->first;
    const std::string head = "  " + names_.node(from) + " to " + names_.node(to) + "  ";
    const std::string last = payload_text(entry->second.last, names_);
    out += hanging(
        palette, head,
        type + ", " + count(entry->second.times, "time") + (last.empty() ? "" : "; last: " + last),
        head.size());
  }
  return out;
}

}  // namespace ordain::cli
