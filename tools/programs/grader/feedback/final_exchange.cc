#include "tools/programs/grader/feedback/final_exchange.h"

#include "sim/base/text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "tools/programs/grader/feedback/subject.h"

namespace ordain::grader {

void FinalExchange::take(const TraceEvent& event, const Groups& groups) {
  constexpr uint64_t kLivenessPhase = 1;
  is_healed_ |= event.kind == EventKind::phase && event.a == kLivenessPhase;
  if (!is_healed_ || event.kind != EventKind::deliver || !event.payload) return;
  if (!groups.is_server(event.node) || !groups.is_server(event.peer)) return;
  Deliveries& kind = kinds_[{event.peer, event.node, std::string(event.payload.name())}];
  kind.latest = event;
  ++kind.times;
}

std::vector<ExcerptLine> FinalExchange::lines(NodeId server, const Names& names) const {
  constexpr size_t kMostKinds = 3, kFieldBytes = 120, kTimeWidth = 8;
  std::map<uint64_t, const Deliveries*> latest;  // by event
  for (const auto& [key, kind] : kinds_) {
    const TraceEvent& event = kind.latest;
    if (kind.times < 2 || (event.node != server && event.peer != server)) continue;
    latest[event.number] = &kind;
    if (latest.size() > kMostKinds) latest.erase(latest.begin());
  }
  std::vector<ExcerptLine> out;
  for (const auto& [number, kind] : latest) {
    const TraceEvent& event = kind->latest;
    const std::string time = format_seconds(event.time.ns, kTimeWidth) + "  ";
    out.push_back(
        {number,
         time + "(" + count(kind->times, "time") + ") " + unnamed_event_sentence(event, names),
         true});
    const std::string fields = message_fields_text(fields_of_event(event), kFieldBytes);
    if (!fields.empty()) out.push_back({number, std::string(time.size() + 2, ' ') + fields, true});
  }
  return out;
}

}  // namespace ordain::grader
