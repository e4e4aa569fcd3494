#include "protocols/rdd/output_losses.h"

#include <algorithm>

#include "sim/base/quirks/protocols.h"

namespace ordain::rdd {
namespace {

NodeId failed_executor(const Fact& fact) {
  if (fact.is<ExecutorLost>()) return fact.as<ExecutorLost>().executor;
  if (fact.is<FetchFailed>()) return fact.as<FetchFailed>().holder;
  const bool excludes = fact.is<ExclusionChanged>() && fact.as<ExclusionChanged>().excluded;
  return excludes ? fact.as<ExclusionChanged>().executor : kNoNode;
}

}  // namespace

bool stays_on_executors(const Program& program, uint32_t stage) {
  return program.stages[stage].shuffles() ||
         program.actions[program.stages[stage].action].kind == ActionKind::checkpoint;
}

OutputLosses output_losses(const Config& config) {
  return {config.rules().has(quirk::reported_losses_trusted) ? nullptr : config.plan};
}

bool OutputLosses::note(const FactEvent& at) {
  if (at.fact.is<PartitionKept>()) {
    const auto kept = at.fact.as<PartitionKept>();
    if (kept.durable) copies[{kept.dataset, kept.partition}].insert(at.node);
  }
  const NodeId executor = failed_executor(at.fact);
  if (executor.valid()) failed.insert(executor);
  if (!at.fact.is<OutputLost>()) return executor.valid();
  return program == nullptr || !program->stages[at.fact.as<OutputLost>().stage].shuffles();
}

bool OutputLosses::loses(const Fact& fact, const Output& output, NodeId holder) const {
  const bool is_reported =
      fact.is<OutputLost>() &&
      Output{fact.as<OutputLost>().stage, fact.as<OutputLost>().partition} == output;
  if (program == nullptr) return is_reported;
  if (!stays_on_executors(*program, output.first)) return false;
  const Stage& stage = program->stages[output.first];
  if (!is_reported || stage.shuffles()) return failed_executor(fact) == holder;
  const auto found = copies.find({stage.dataset, output.second});
  return found == copies.end() || std::any_of(found->second.begin(), found->second.end(),
                                              [&](NodeId one) { return failed.contains(one); });
}

}  // namespace ordain::rdd
