#include "protocols/kv/bank.h"

#include "sim/check/recorded.h"

namespace ordain::kv {

void MoneyConserved::on_operation(const OpRecord& record, Report& report) {
  if (record.op.phase != OpPhase::ok || check::is_transfer(record.op)) return;
  int64_t sum = 0;
  for (const TransactionPart& part : record.op.body.as<Transaction>())
    sum += part.has_value ? part.value : kOpening;
  const int64_t expected = kOpening * accounts_;
  if (sum == expected) return;
  report.violated(name(),
                  "an audit found a total of " + std::to_string(sum) + " in " +
                      std::to_string(accounts_) + " accounts, but the initial total was " +
                      std::to_string(expected),
                  record.event, record.time, record.client, sum < expected ? "lost" : "made");
}

}  // namespace ordain::kv
