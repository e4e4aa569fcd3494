// Explains a violation from the nodes' states. Facts carry only the hashes of a program's data.
#include "protocols/mapreduce/difference.h"
#include "protocols/rdd/driver.h"
#include "protocols/rdd/executor.h"
#include "protocols/rdd/properties.h"
#include "protocols/rdd/result_lines.h"
#include "sim/check/by_node.h"
#include "sim/check/final_state.h"
#include "sim/core/job_result.h"

namespace ordain::rdd {

std::string ResultEqualsSerial::diagnose_violation(const FinalState& state) const {
  if (!wrong_action || *wrong_action >= expected->elements.size()) return "";
  const Action& action = program->actions[*wrong_action];
  if (action.kind == ActionKind::count) return "";  // the reason has both numbers
  const bool saves = action.kind == ActionKind::save;
  std::string text;
  for (uint32_t part = 0; part < (saves ? program->tasks_of(action.stage) : 1); ++part) {
    const auto file = state.outputs.find(
        saves ? action.name + "/" + mapreduce::part_name(part)
              : JobResultName{*wrong_action, std::string(enum_name(action.kind))}.path());
    if (file == state.outputs.end()) return "";
    text += file->second.view();
  }
  return mapreduce::difference_of_lines(
      text, lines_of(expected->elements[*wrong_action], *program).view());
}

std::string AccumulatorsExact::diagnose_violation(const FinalState& state) const {
  const auto* driver = state.find<Driver>(kDriver);
  if (driver == nullptr) return "";
  return mapreduce::difference_of_counts(accumulated(driver->tallies), expected->accumulators);
}

std::string ProgramEnds::diagnose_violation(const FinalState& state) const {
  const auto* driver = state.find<Driver>(kDriver);
  if (driver == nullptr) return "the driver is down";
  if (!driver->reading.empty())
    return "the driver waits for block " + display_summary(driver->reading.open.begin()->first);
  for (const auto& executor : state.nodes.running<Executor>()) {
    for (const auto& [number, attempt] : executor.state.attempts) {
      if (attempt.missing.empty()) continue;
      return partition_name(attempt.order.stage, attempt.order.partition) + " on " +
             name_of(executor.id) + " waits for block " + display_summary(*attempt.missing.begin());
    }
  }
  for (const Seat& seat : driver->seats) {
    if (seat.attempts.empty()) continue;
    const TaskOrder& order = seat.attempts[0].order;
    return "the driver waits for " + partition_name(order.stage, order.partition);
  }
  if (driver->ready.empty()) return "no task is running or ready to run";
  const ReadyTask& first = driver->ready.queues().front().first();
  return partition_name(first.stage, first.partition) + " waits for an executor";
}

}  // namespace ordain::rdd
