#include "sim/check/isolation/dirty_writes.h"

#include "sim/check/isolation/write_table.h"

namespace ordain::check::isolation {

std::string sign_of_dirty_write(const Transactions& transactions) {
  const WriteTable writes(transactions);
  const auto precedes = [&](uint32_t a, uint32_t b) {
    return transactions.has_real_time && transactions[a].completed < transactions[b].invoked;
  };
  std::vector<uint32_t> last_writer(transactions.key_count(), kNone);
  for (uint32_t t = 0; t < transactions.size(); ++t) {
    if (transactions[t].outcome != Outcome::Ok) continue;
    for (const MicroOp& op : transactions.ops(t)) {
      if (!op.reads()) last_writer[op.key] = t;
      if (!op.reads() || last_writer[op.key] != t) continue;
      const uint32_t slot = writes.find(op.key, op.value);
      if (slot == kNone) continue;
      const uint32_t other = writes[slot].transaction;
      if (other == t || precedes(other, t) || precedes(t, other)) continue;
      return transactions.name(t) + " wrote the key " + transactions.key_text(op.key) +
             ", and then read the value " + transactions.value_text(op) + " of the concurrent " +
             transactions.name(other) +
             ". That suggests a dirty write, but only lists can prove a write cycle (G0)";
    }
  }
  return "";
}

}  // namespace ordain::check::isolation
