#include "sim/check/verdict/prefix_checks.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/check/verdict/check_judgement.h"

namespace ordain::check::verdict {
namespace {

// Later operations may change a model that was inferred, unless it is a register with a write.
bool has_settled_model(const Judgement& judged, const TestPlan& plan) {
  if (!plan.model.empty() || !plan.workload.empty()) return true;
  const std::vector<Operation>& all = judged.history.operations;
  return (judged.state_model == Model::Register || judged.state_model == Model::Kv) &&
         std::any_of(all.begin(), all.end(),
                     [](const Operation& op) { return verb_of(op.f) == Verb::Write; });
}

}  // namespace

bool PrefixSchedule::is_due_after(const OpEvent& event) {
  constexpr uint64_t kLeastGap = 4, kLongHistory = 1000;
  if (event.phase != OpPhase::ok || ++successes_ < next_) return false;
  next_ += next_ < kLongHistory ? std::max(next_ / 4, kLeastGap) : next_;
  return true;
}

bool has_checkable_prefix(const History& prefix, const TestPlan& plan) {
  // Without real-time order, a later write may explain a read.
  if (is_listed(plan.property, {"sequential", "causal", "session"})) return false;
  // A final read or a drain would select the weaker workload of the same name.
  if (plan.property.empty() && is_listed(plan.model, {"set", "counter", "queue"})) return false;
  // The final operations count only together, and the run is about to end anyway.
  return std::none_of(prefix.operations.begin(), prefix.operations.end(),
                      [](const Operation& op) { return op.is_final; });
}

bool is_irrevocable(const Judgement& violated, const TestPlan& plan) {
  // Transactions only gain dependencies, but a value without a writer may still get one.
  if (violated.property.empty()) {
    return std::none_of(
        violated.findings.begin(), violated.findings.end(),
        [](const isolation::Finding& found) { return found.kind == isolation::Anomaly::Garbage; });
  }
  if (!has_settled_model(violated, plan)) return false;
  if (violated.property == "linearizable") return true;
  // Maelstrom's rules blame a set or counter for a missing update only after its final reads.
  if (!plan.workload.empty()) return true;
  return is_listed(violated.model, {"bank", "counter", "echo", "kafka", "long-fork", "unique-ids"});
}

}  // namespace ordain::check::verdict
