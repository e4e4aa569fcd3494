#include "sim/check/lin/witness.h"

#include <algorithm>
#include <map>

namespace ordain::check::lin {
namespace {

bool places_each_once(const History& history, const std::vector<uint32_t>& operations,
                      std::vector<uint32_t> order, const Spec& spec) {
  std::sort(order.begin(), order.end());
  auto placed = order.begin();
  for (const uint32_t index : operations) {
    const Operation& op = history.operations[index];
    if (placed != order.end() && *placed == index) {
      if (op.outcome == Outcome::Failed) return false;
      ++placed;
    } else if (op.outcome == Outcome::Ok) {
      if (!op.result_unknown || !spec.observer({op.f, op.key, op.argument})) return false;
    }
  }
  return placed == order.end();
}

}  // namespace

bool is_witness(const History& history, const std::vector<uint32_t>& operations,
                const std::vector<uint32_t>& order, const Spec& spec) {
  if (!places_each_once(history, operations, order, spec)) return false;
  std::map<Value, Value> states;  // by key
  uint32_t latest_invocation = 0;
  for (const uint32_t index : order) {
    const Operation& op = history.operations[index];
    const Call call{op.f, op.key, op.argument};
    if (!spec.misfit(call).empty()) return false;
    Value& state = states.try_emplace(op.key, spec.initial()).first->second;
    std::optional<Step> step = spec.apply(state, call);
    if (op.outcome == Outcome::Ok) {
      if (!step || op.complete < latest_invocation) return false;
      const std::optional<Value> said =
          op.result_unknown ? std::nullopt : spec.recorded(call, op.result);
      if (said && *said != step->response) return false;
    }
    if (!step) continue;  // an indeterminate operation need not take effect
    state = std::move(step->state);
    latest_invocation = std::max(latest_invocation, op.invoke);
  }
  return true;
}

}  // namespace ordain::check::lin
