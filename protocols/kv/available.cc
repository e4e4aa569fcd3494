#include "protocols/kv/available.h"

#include "sim/base/text.h"

namespace ordain::kv {

void Outage::on_operation(const OpRecord& record) {
  const std::pair<NodeId, uint64_t> operation{record.client, record.op.number};
  if (record.op.phase == OpPhase::invoke) {
    open.insert(operation);
    if (!since) since = record.time;
    return;
  }
  if (open.erase(operation) == 0) return;  // it had ended
  const bool answered = record.op.phase != OpPhase::indeterminate;
  if (!answered && !open.empty()) return;  // one gives up, others wait
  before = answered ? Duration{} : before + (record.time - *since);
  since.reset();
  if (!open.empty()) since = record.time;
}

std::string Outage::longer_than(Duration most, Time now) const {
  if (healed || !since) return "";
  const Duration waited = before + (now - *since);
  if (waited <= most) return "";
  const Duration rounded_up = milliseconds((waited.ns - 1) / milliseconds(1).ns + 1);
  return "no operation completed for " + format_duration(rounded_up) +
         ", but the scenario allows at most " + format_duration(most);
}

}  // namespace ordain::kv
