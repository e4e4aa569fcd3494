#include "tools/explorer/event_columns.h"

namespace ordain::explorer {

uint16_t Words::number(std::string_view word) {
  const auto found = numbers_.find(word);
  if (found != numbers_.end()) return found->second;
  const auto number = static_cast<uint16_t>(words_.size());
  words_.emplace_back(word);
  numbers_.emplace(word, number);
  return number;
}

// Names are looked up once for each type: most events only compare an address.
uint16_t EventColumns::what(const TraceEvent& event) {
  if (event.kind == EventKind::timer) {
    const auto [at, fresh] = timers_.try_emplace({event.node, event.detail});
    if (fresh) at->second = words_.number(names_.timer(event.node, event.detail));
    return at->second;
  }
  const bool fact = event.kind == EventKind::fact;
  const void* type = fact ? static_cast<const void*>(event.fact.type) : event.payload.type();
  if (type == nullptr) return kNobody;
  if (!fact && event.payload.type()->name_of != nullptr) return words_.number(event.payload.name());
  const auto [at, fresh] = types_.try_emplace(type);
  if (fresh) at->second = words_.number(fact ? event.fact.type->name : event.payload.name());
  return at->second;
}

void EventColumns::take(const TraceEvent& event, uint32_t step) {
  times_.push_back(static_cast<double>(event.time.ns));
  steps_.push_back(step);
  kinds_.push_back(static_cast<uint8_t>(event.kind));
  nodes_.push_back(static_cast<uint16_t>(event.node.value));  // of none: kNobody
  peers_.push_back(static_cast<uint16_t>(event.peer.value));
  whats_.push_back(what(event));
  fates_.take(event);
}

}  // namespace ordain::explorer
