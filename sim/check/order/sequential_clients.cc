#include "sim/check/order/sequential_clients.h"

#include <map>

namespace ordain::check::order {

std::vector<uint32_t> clients_of(const History& history) {
  std::vector<uint32_t> out;
  out.reserve(history.operations.size());
  std::map<int64_t, uint32_t> by_process;
  uint32_t clients = 0;
  for (const Operation& op : history.operations) {
    const auto [entry, is_new] = by_process.try_emplace(op.process, clients);
    clients += is_new ? 1 : 0;
    out.push_back(entry->second);
    if (op.outcome == Outcome::Indeterminate) by_process.erase(entry);
  }
  return out;
}

Finding no_sequential_order(const std::string& reason) {
  return {"not sequentially consistent",
          {},
          "No order that respects each client's program order explains all results. " + reason};
}

void list_operation(const History& history, uint32_t operation, Finding& finding) {
  finding.operations.push_back(operation);
  finding.words += "\n  " + history.describe(operation);
  if (const uint32_t line = history.operations[operation].line; line != 0)
    finding.words += " (line " + std::to_string(line) + ")";
}

}  // namespace ordain::check::order
