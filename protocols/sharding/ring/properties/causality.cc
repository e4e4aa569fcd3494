#include "protocols/sharding/ring/properties/causality.h"

#include <algorithm>

namespace ordain::ring_store {

Writer Causality::writer(NodeId client) const {
  const auto lives = lives_.find(client);
  return (lives == lives_.end() ? 0 : lives->second) << 32 | client.value;
}

void Causality::on_operation(const OpRecord& record) {
  const OpEvent& op = record.op;
  if (op.function != Function::put) return;
  if (op.phase == OpPhase::invoke) {
    Clock& clock = seen_[record.client][op.key];
    const uint64_t count = clock.counts[writer(record.client)] = writes_.size() + 1;
    writes_[op.value] = {op.key, writer(record.client), count, clock};
  }
  if (op.phase != OpPhase::ok) return;
  std::vector<int64_t>& newest = acknowledged_[op.key];
  if (any_covers(newest, op.value)) return;
  std::erase_if(newest, [&](int64_t other) { return covers(op.value, other); });
  newest.push_back(op.value);
}

void Causality::found(NodeId client, uint64_t key, int64_t value) {
  const auto write = writes_.find(value);
  if (write != writes_.end()) seen_[client][key].merge(write->second.clock);
}

void Causality::restarted(NodeId client) {
  ++lives_[client];
  seen_[client].clear();
}

bool Causality::was_written(uint64_t key, int64_t value) const {
  const auto write = writes_.find(value);
  return write != writes_.end() && write->second.key == key;
}

bool Causality::covers(int64_t one, int64_t other) const {
  const auto later = writes_.find(one), earlier = writes_.find(other);
  return later != writes_.end() && earlier != writes_.end() &&
         later->second.clock.of(earlier->second.writer) >= earlier->second.count;
}

bool Causality::any_covers(const std::vector<int64_t>& some, int64_t other) const {
  return std::any_of(some.begin(), some.end(), [&](int64_t one) { return covers(one, other); });
}

}  // namespace ordain::ring_store
