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
    writes_[{op.value, op.key}] = {writer(record.client), count, clock};
  }
  if (op.phase != OpPhase::ok) return;
  std::vector<int64_t>& newest = acknowledged_[op.key];
  const Write* write = find(op.value, op.key);
  const auto replaces_it = [&](int64_t value) { return covers(find(value, op.key), write); };
  if (std::any_of(newest.begin(), newest.end(), replaces_it)) return;
  std::erase_if(newest, [&](int64_t value) { return covers(write, find(value, op.key)); });
  newest.push_back(op.value);
}

void Causality::found(NodeId client, uint64_t key, int64_t value) {
  if (const Write* write = find(value, key)) seen_[client][key].merge(write->clock);
}

void Causality::restarted(NodeId client) {
  ++lives_[client];
  seen_[client].clear();
}

bool Causality::was_written(uint64_t key, int64_t value) const {
  return writes_.contains({value, key});
}

const Causality::Write* Causality::find(int64_t value, uint64_t key) const {
  const auto write = writes_.lower_bound({value, key});
  return write != writes_.end() && write->first.first == value ? &write->second : nullptr;
}

std::vector<const Causality::Write*> Causality::find_all(const std::vector<int64_t>& values,
                                                         uint64_t key) const {
  std::vector<const Write*> out;
  out.reserve(values.size());
  for (const int64_t value : values) out.push_back(find(value, key));
  return out;
}

bool Causality::covers(const Write* later, const Write* earlier) {
  return later != nullptr && earlier != nullptr &&
         later->clock.of(earlier->writer) >= earlier->count;
}

bool Causality::any_covers(const std::vector<int64_t>& some, int64_t other, uint64_t key) const {
  const Write* earlier = find(other, key);
  if (earlier == nullptr) return false;
  return std::find(some.begin(), some.end(), other) != some.end() ||
         std::any_of(some.begin(), some.end(),
                     [&](int64_t one) { return covers(find(one, key), earlier); });
}

}  // namespace ordain::ring_store
