#include "protocols/rdd/properties.h"

#include <algorithm>

#include "protocols/rdd/executor.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::rdd {
namespace {

std::string number(uint64_t value) { return std::to_string(value); }

}  // namespace

void ResultEqualsSerial::on(const JobEnded& ended, const FactEvent& at, Report& report) {
  if (ended.kind != ActionKind::save)
    compare(ended.action, {ended.hash, ended.content, ended.elements, ended.number}, at, report);
}
void ResultEqualsSerial::on(const OutputRead& read, const FactEvent& at, Report& report) {
  compare(read.action, {read.hash, read.content, read.elements, 0}, at, report);
}

void ResultEqualsSerial::compare(uint32_t action, const Outline& result, const FactEvent& at,
                                 Report& report) {
  if (expected == nullptr || may_be(*program, action, result, *expected)) return;
  if (!wrong_action) wrong_action = action;
  const Outline& right = expected->results[action];
  std::string what =
      number(result.elements) + " elements, but serial evaluation gives " + number(right.elements);
  if (result.elements == right.elements)
    what = result.elements == 1 && result.number != right.number
               ? number(result.number) + ", but serial evaluation gives " + number(right.number)
               : "elements that differ from those of serial evaluation";
  report.violated(name(), "\"" + program->actions[action].name + "\" gives " + what, at);
}

void AccumulatorsExact::on(const ProgramEnded& ended, const FactEvent& at, Report& report) {
  if (expected == nullptr || ended.accumulators == hash_of(expected->accumulators)) return;
  report.violated(name(), "the accumulators differ from those of serial evaluation", at);
}

void OnlyLostMadeAgain::on(const TaskStarted& started, const FactEvent& at, Report& report) {
  if (there.count({started.stage, started.partition}) == 0) return;
  std::vector<std::string> lost;
  for (const auto& [stage, partition] : missing) {
    if (stage == started.stage) lost.push_back(number(partition));
  }
  const std::string others = lost.empty() ? ""
                                          : std::string(": of that stage, only partition") +
                                                (lost.size() == 1 ? " " : "s ") +
                                                shortened(ordain::join(lost, ", "), 60) +
                                                (lost.size() == 1 ? " was lost" : " were lost");
  const std::string what =
      name_of(started.executor) + " recomputes " + partition_name(started.stage, started.partition);
  if (losses.trusts_reports() || stays_on_executors(*losses.program, started.stage))
    return report.violated(name(), what + ", which was not lost" + others, at);
  if (repeated_result) return;
  repeated_result = {std::string(name()), what + ", whose result the driver already has", at.event,
                     at.time, at.node};
}

// A recomputed result is usually committed twice, and one_commit_a_partition then takes precedence.
void OnlyLostMadeAgain::finish(Report& report) {
  if (repeated_result && report.violations().empty()) report.add(*repeated_result, "result");
}

void OnlyLostMadeAgain::on(const TaskEnded& ended, const FactEvent&, Report&) {
  const Output output{ended.stage, ended.partition};
  there.insert(output);
  missing.erase(output);
  holders[output] = ended.executor;
}

void OnlyLostMadeAgain::follow_losses(const FactEvent& at) {
  if (!losses.note(at)) return;
  for (const auto& [output, holder] : holders) {
    if (losses.loses(at.fact, output, holder) && there.erase(output) > 0) missing.insert(output);
  }
}

void OneCommitAPartition::follow_losses(const FactEvent& at) {
  if (!losses.note(at)) return;
  std::erase_if(committed, [&](const auto& entry) {
    return stays_on_executors(*program, entry.first.first) &&
           losses.loses(at.fact, entry.first, entry.second.executor);
  });
}

void OneCommitAPartition::on(const TaskEnded& ended, const FactEvent& at, Report& report) {
  const Output output{ended.stage, ended.partition};
  const auto what = [&] { return partition_name(ended.stage, ended.partition); };
  const auto [first, fresh] = committed.try_emplace(output, Commit{ended.executor, ended.file});
  if (!fresh) {
    report.violated(name(),
                    what() + " was committed by " + name_of(first->second.executor) +
                        " and again by " + name_of(ended.executor),
                    at);
  } else if (running.erase({output, ended.executor}) == 0) {
    report.violated(name(),
                    what() + " was committed by " + name_of(ended.executor) +
                        ", whose attempt had been abandoned",
                    at);
  } else if (!losses.trusts_reports() &&
             deleted_files.contains({output, ended.file, ended.executor})) {
    report.violated(
        name(),
        what() + " was committed by " + name_of(ended.executor) + ", which had deleted its file",
        at);
  }
}

void OneCommitAPartition::on(const FileDeleted& deleted, const FactEvent& at, Report& report) {
  deleted_files.insert({{deleted.stage, deleted.partition}, deleted.file, at.node});
  const auto counts = committed.find({deleted.stage, deleted.partition});
  if (counts == committed.end() || counts->second.file != deleted.file) return;
  report.violated(name(),
                  "the committed file of " + partition_name(deleted.stage, deleted.partition) +
                      " was deleted with another attempt that has the same file name",
                  at);
}

// What may be read from a persistent dataset instead is left out.
void ShuffleComplete::on(const TaskStarted& started, const FactEvent& at, Report& report) {
  const Needs needs =
      needs_of(*program, started.stage, started.partition, [](const PartitionId&) { return true; });
  for (const Shuffled& shuffled : needs.shuffled) {
    for (uint32_t i = 0; i < program->tasks_of(shuffled.stage); ++i) {
      if (holders.count({shuffled.stage, i}) > 0) continue;
      return report.violated(name(),
                             partition_name(started.stage, started.partition) +
                                 " starts although " + partition_name(shuffled.stage, i) +
                                 " is missing",
                             at);
    }
  }
}

void LineageDeterminism::on(const TaskEnded& ended, const FactEvent& at, Report& report) {
  const Stage& stage = program->stages[ended.stage];
  const Determinacy determinacy = program->dataset_of(stage).determinacy;
  const bool takes = !stage.shuffles() && program->actions[stage.action].kind == ActionKind::take;
  if (determinacy == Determinacy::indeterminate ||
      (takes && determinacy != Determinacy::determinate))
    return;
  const auto [first, fresh] =
      contents.try_emplace(Output{ended.stage, ended.partition}, ended.content);
  const uint64_t bytes = inputs[{first->first, ended.executor}];
  const uint64_t first_bytes = first_inputs.try_emplace(first->first, bytes).first->second;
  if (fresh || first->second == ended.content) return;
  const std::string input =
      bytes == first_bytes
          ? ""
          : "; its input changed from " + number(first_bytes) + " to " + number(bytes) + " bytes";
  report.violated(name(),
                  partition_name(ended.stage, ended.partition) +
                      " has different elements after recomputation" + input,
                  at);
}

void Recoverable::on(const LineageCut& cut, const FactEvent& at, Report& report) {
  for (uint32_t i = 0; i < program->datasets[cut.dataset].partitions; ++i) {
    const auto found = written.find({cut.dataset, i});
    if (found != written.end() && found->second > cut.since) continue;
    return report.violated(name(),
                           "the lineage is truncated before partition " + number(i) +
                               " of dataset " + number(cut.dataset) + " is checkpointed",
                           at);
  }
}

void EndsInTime::on(const ProgramEnded&, const FactEvent& at, Report& report) {
  if (within.ns == 0 || at.time.ns <= within.ns) return;
  report.violated(name(),
                  "the program took " + format_seconds(at.time.ns) + "; the limit is " +
                      format_duration(within),
                  at);
}

void ProgramEnds::on(const ProgramStarted&, const FactEvent& at, Report&) {
  jobs = 0;
  done = false;
  needed.clear();
  lost.clear();
  tasks.on_restart();
  tasks.on_advance(at.time);
}

void ProgramEnds::on(const TaskStarted& started, const FactEvent& at, Report&) {
  if (started.reason == Reason::speculative) return tasks.on_activity(at.time);
  tasks.on_started({started.stage, started.partition}, at.time);
}

void ProgramEnds::on(const TaskEnded& ended, const FactEvent& at, Report&) {
  tasks.on_finished({ended.stage, ended.partition}, at.time);
  if (ended.file > 0) need({BlockKind::file, ended.stage, ended.partition, ended.file}, ended.file);
}

// After healing the driver may come to rely on a block whose holders have all stopped. That is its
// fault only if it already counts them as lost.
void ProgramEnds::need(const BlockId& block, uint64_t since) {
  needed[block] = since;
  if (healed.empty()) return;
  bool left = false, trusted = false;
  for (const auto& [holder, attempt] : holders[block]) {
    left = left || (attempt >= since && is_left(holder, healed));
    trusted = trusted || (attempt >= since && lost.count(holder) == 0);
  }
  excused = excused || (trusted && !left);
}

void ProgramEnds::on(const DataLimitExceeded& exceeded, const FactEvent&, Report& report) {
  excused = true;
  report.undecided(name(), "stage " + number(exceeded.stage) + " produces more than the limit of " +
                               number(config.plan->most_bytes) + " bytes in one task");
}

void ProgramEnds::on(const Halted&, const FactEvent& at, Report&) {
  halted.insert(at.node);
  excused = excused || (!healed.empty() && !core_suffices(healed));
}

void ProgramEnds::watch(const PendingWork& work) {
  tasks.watch(work, static_cast<uint8_t>(ExecutorTimer::work),
              static_cast<uint8_t>(ExecutorTimer::read));
}

void ProgramEnds::on_heal(const std::vector<NodeId>& core) {
  tasks.on_heal();
  healed = core;
  excused = excused || (!halted.empty() && !core_suffices(healed));
}

bool ProgramEnds::is_left(NodeId node, const std::vector<NodeId>& core) const {
  return halted.count(node) == 0 && std::find(core.begin(), core.end(), node) != core.end();
}

bool ProgramEnds::core_suffices(const std::vector<NodeId>& core) const {
  const auto is_in = [&](NodeId node) { return is_left(node, core); };
  const auto is_executor = [&](NodeId node) { return node != kDriver && halted.count(node) == 0; };
  if (!is_in(kDriver) || std::none_of(core.begin(), core.end(), is_executor)) return false;
  for (uint64_t block = 0; block < config.plan->blocks.size(); ++block) {
    uint32_t copy = 0;
    while (copy < config.copies() && !is_in(config.holder(block, copy))) ++copy;
    if (copy == config.copies()) return false;
  }
  return std::all_of(needed.begin(), needed.end(), [&](const auto& block) {
    const auto found = holders.find(block.first);
    return found != holders.end() &&
           std::any_of(found->second.begin(), found->second.end(), [&](const auto& holder) {
             return holder.second >= block.second && is_in(holder.first);
           });
  });
}

// A story may end before it has submitted the whole program.
bool ProgramEnds::reached() const {
  const bool is_partial = config.has_client && submitted < config.plan->actions.size();
  return done || excused || (is_partial && jobs >= submitted);
}

std::string ProgramEnds::pending() const {
  if (reached()) return "";
  return "the program's results; " + number(jobs) + " of " + number(config.plan->actions.size()) +
         " actions have finished";
}

std::string ProgramEnds::pending_signature() const {
  if (tasks.repeats_tasks()) return "livelock";
  return jobs == config.plan->actions.size() ? "reading_output" : "stalled_job";
}

}  // namespace ordain::rdd
