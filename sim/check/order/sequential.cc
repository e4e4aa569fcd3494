#include "sim/check/order/sequential.h"

#include <algorithm>

#include "sim/check/order/sequential_clients.h"
#include "sim/check/order/sequential_registers.h"
#include "sim/check/order/sequential_search.h"

namespace ordain::check::order {
namespace {

// A linearization is usually found within this budget, while a refutation may take much longer and
// says nothing about sequential consistency.
constexpr uint64_t kQuickSteps = 200'000, kQuickStepsPerOperation = 200;

// Whether each client's operations follow each other in real time, so that every linearization
// keeps their order.
bool clients_wait(const History& history) {
  const std::vector<uint32_t> clients = clients_of(history);
  std::vector<uint32_t> free_from(clients.size(), 0);
  for (size_t i = 0; i < clients.size(); ++i) {
    const Operation& op = history.operations[i];
    if (op.outcome == Outcome::Failed) continue;
    if (op.invoke < free_from[clients[i]]) return false;
    free_from[clients[i]] = op.complete + 1;
  }
  return true;
}

}  // namespace

SequentialVerdict check_sequential(const History& history, const lin::Options& options) {
  uint64_t steps = 0;
  lin::Verdict stronger =
      clients_wait(history) ? lin::Verdict::Unknown : lin::Verdict::NotLinearizable;
  const auto is_linearizable = [&](uint64_t max_steps) {
    if (stronger != lin::Verdict::Unknown) return false;
    lin::Options limited = options;
    limited.limits.max_steps = std::min(options.limits.max_steps, max_steps);
    const lin::Report report = lin::check(history, limited);
    steps += report.steps;
    stronger = report.verdict;
    return stronger == lin::Verdict::Linearizable;
  };
  SequentialVerdict out;
  if (!is_linearizable(kQuickSteps + kQuickStepsPerOperation * history.operations.size())) {
    out = {order_registers(history, options)};
    if (out.holds == Holds::Unknown) {
      steps += out.steps;
      out = search_sequential_order(history, options);
    }
    if (out.holds == Holds::Unknown && is_linearizable(options.limits.max_steps)) {
      out.holds = Holds::Yes;
      out.spent = lin::Spent::Nothing;
    }
  }
  out.steps += steps;
  return out;
}

}  // namespace ordain::check::order
