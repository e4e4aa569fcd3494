// What has come of attempts, and what is lost: then it is made again, and nothing else (section 4).
#include <algorithm>
#include <tuple>

#include "protocols/rdd/driver.h"

namespace ordain::rdd {
void Driver::take(const TaskResult& result, NodeId from, Ctx& ctx) {
  std::vector<RunningTask>& attempts = seat(from).attempts;
  const TaskOrder& order = result.order;
  // A message may say anything.
  const mapreduce::Task& task = stages.at(order.stage).tasks.at(order.partition);
  const bool is_repeated =
      task.status == mapreduce::Status::completed && task.done_by == order.attempt;
  if (is_repeated && !ctx.config().rules().has(quirk::repeated_results_commit)) return;
  const auto running = std::find_if(
      attempts.begin(), attempts.end(),
      [&](const RunningTask& candidate) { return candidate.order.attempt == order.attempt; });
  if (running != attempts.end()) {
    const Duration took = ctx.now() - running->since;
    attempts.erase(running);
    stages[order.stage].give_up(order.partition);
    if (!result.failed) stages[order.stage].add_time(took);
  } else if (!ctx.config().broken(Mutant::epoch_ignored) && !is_mistaken(order, ctx.config())) {
    return;  // given up long ago, with whoever ran it
  }
  result.failed ? fetch_failed(result, from, ctx) : complete(result, from, ctx);
}

// The planted bug rd.coord_ignores_stage: of an attempt only its number among those at the
// partition is looked at, which another one has, too, when the stage was tried again.
bool Driver::is_mistaken(const TaskOrder& order, const Config& config) const {
  return config.broken(Mutant::coord_ignores_stage) &&
         std::any_of(seats.begin(), seats.end(), [&](const Seat& seat) {
           return std::any_of(seat.attempts.begin(), seat.attempts.end(),
                              [&](const RunningTask& running) {
                                const TaskOrder& other = running.order;
                                return std::tie(other.stage, other.partition, other.number) ==
                                       std::tie(order.stage, order.partition, order.number);
                              });
         });
}

void Driver::complete(const TaskResult& result, NodeId from, Ctx& ctx) {
  const Config& config = ctx.config();
  const uint32_t number = result.order.stage, partition = result.order.partition;
  TaskTable& stage = stages[number];
  stage.complete(partition, result.order.attempt, from);
  if (!config.broken(Mutant::no_coordinator)) give_up(number, partition, ctx);
  for (const auto& [made, counts] : result.tallies) {
    const auto [known, fresh] = tallies.emplace(made, counts);
    if (fresh || !config.broken(Mutant::acc_double)) continue;
    for (const auto& [name, by] : counts) known->second[name] += by;
  }
  const uint32_t action = config.plan->stages[number].action;
  ctx.fact(TaskEnded{number, partition, from, result.content, result.file.piece});
  if (action != kNone && answers.count(action) > 0) {
    answers[action][partition] = result.answer;
    files[action][partition] = result.file;
    const bool early = config.broken(Mutant::checkpoint_early);
    if (early && config.plan->actions[action].kind == ActionKind::checkpoint)
      cut_lineage(config.plan->stages[number].dataset, ctx);
  }
  if (!stage.all_completed()) return;
  moved = true;
  if (action == kNone || answers.count(action) == 0) return;
  if (config.plan->actions[action].kind == ActionKind::checkpoint)
    reopen_lost_checkpoints(number, ctx);
  if (!stage.all_completed()) return;
  end_job(action, ctx);
  start_jobs(ctx);
  end_program_if_done(ctx);
}

// The lineage must stay until every partition is on an available executor.
void Driver::reopen_lost_checkpoints(uint32_t stage, Ctx& ctx) {
  const uint32_t dataset = ctx.config().plan->stages[stage].dataset;
  if (cut.count(dataset) > 0) return;  // by an earlier checkpoint
  std::set<uint32_t> written;
  for (const Seat& seat : seats) {
    for (const KeptBlock& kept : seat.kept) {
      if (seat.available() && kept.id.kind == BlockKind::kept && kept.id.of == dataset)
        written.insert(kept.id.partition);
    }
  }
  for (uint32_t partition = 0; partition < stages[stage].tasks.size(); ++partition) {
    if (written.count(partition) == 0) lose_output(stage, partition, ctx);
  }
}

// Of all attempts at a partition one counts.
void Driver::give_up(uint32_t stage, uint32_t partition, Ctx& ctx) {
  if (stages[stage].tasks[partition].running == 0) return;
  for_each_seat([&](NodeId executor, Seat& seat) {
    std::erase_if(seat.attempts, [&](const RunningTask& running) {
      if (running.order.stage != stage || running.order.partition != partition) return false;
      stages[stage].give_up(partition);
      ctx.fact(TaskGivenUp{stage, partition, executor});
      return true;
    });
  });
}

void Driver::fetch_failed(const TaskResult& result, NodeId from, Ctx& ctx) {
  replan();
  const BlockId& block = result.failed->block;
  const NodeId holder = result.failed->holder;
  StageTry& now = tries[result.order.stage];
  if (now.retry == result.order.retry) now = {now.retry + 1, {}};
  ctx.fact(FetchFailed{result.order.stage, result.order.partition, from, holder});
  if (!holder.valid()) return;  // it was lost before
  if (block.kind == BlockKind::piece &&
      stages.at(block.of).tasks.at(block.partition).worker == holder)
    lose_output(block.of, block.partition, ctx);
  if (block.kind != BlockKind::kept) return;
  std::erase_if(seat(holder).kept, [&](const KeptBlock& kept) { return kept.id == block; });
}

// Gives up the executor's attempts and its shuffle outputs, and returns the number of the latter.
uint32_t Driver::abandon_work(NodeId executor, Ctx& ctx) {
  Seat& lost = seat(executor);
  replan();
  for (const RunningTask& running : lost.attempts) {
    stages[running.order.stage].give_up(running.order.partition);
    ctx.fact(TaskGivenUp{running.order.stage, running.order.partition, executor});
  }
  lost.attempts.clear();
  uint32_t outputs = 0;
  for (uint32_t stage = 0; stage < stages.size(); ++stage) {
    const bool shuffles = ctx.config().plan->stages[stage].shuffles();
    if (!shuffles && !ctx.config().broken(Mutant::lock_released)) continue;  // the driver has it
    for (uint32_t task = 0; task < stages[stage].tasks.size(); ++task) {
      if (stages[stage].tasks[task].worker != executor) continue;
      lose_output(stage, task, ctx);
      ++outputs;
    }
  }
  return outputs;
}

void Driver::lose(NodeId executor, Ctx& ctx) {
  const uint32_t outputs = abandon_work(executor, ctx);
  Seat& lost = seat(executor);
  lost.pings_alive = 0;
  const auto kept = std::count_if(lost.kept.begin(), lost.kept.end(), [](const KeptBlock& block) {
    return block.id.kind == BlockKind::kept;
  });
  ctx.fact(ExecutorLost{executor, outputs, static_cast<uint32_t>(kept)});
  lost.kept.clear();
}

void Driver::lose_output(uint32_t stage, uint32_t partition, Ctx& ctx) {
  if (ctx.config().broken(Mutant::lost_output_kept)) return;
  const Program& program = *ctx.config().plan;
  ctx.fact(OutputLost{stage, partition, stages[stage].tasks[partition].worker});
  stages[stage].reopen(partition);
  replan();
  for (uint32_t all = 0; all < stages[stage].tasks.size(); ++all) {
    if (ctx.config().broken(Mutant::all_again)) stages[stage].reopen(all);
  }
  const Stage& lost = program.stages[stage];
  const bool dealt_out =
      lost.shuffles() && program.datasets[lost.reader].operation == Operation::repartition;
  if (dealt_out && program.dataset_of(lost).determinacy != Determinacy::determinate)
    roll_back(stage, ctx);
}

// Elements that are dealt out in the order in which they came go elsewhere the next time: whoever
// has read some of them has to read all again (SPARK-23207).
void Driver::roll_back(uint32_t shuffle, Ctx& ctx) {
  const Program& program = *ctx.config().plan;
  if (ctx.config().broken(Mutant::indeterminate_partial)) return;
  const std::vector<bool> descends = descendants_of(program, shuffle, cut);
  for (uint32_t stage = 0; stage < stages.size(); ++stage) {
    const uint32_t action = program.stages[stage].action;
    if (action != kNone && answers.count(action) == 0) continue;  // it is over, or has not begun
    if (!descends[program.stages[stage].dataset]) continue;
    bool any = false;
    for (uint32_t partition = 0; partition < stages[stage].tasks.size(); ++partition) {
      any = any || stages[stage].tasks[partition].status != mapreduce::Status::idle;
      give_up(stage, partition, ctx);
      stages[stage].reopen(partition);
    }
    if (any) ctx.fact(StageRolledBack{stage});
  }
  // A finished job has counted every partition of its lineage, and may be the last to compute it.
  std::vector<bool> counted(program.datasets.size());
  for (const uint32_t action : done)
    mark_ancestors(program, program.stages[program.actions[action].stage].dataset, counted);
  std::erase_if(tallies, [&](const auto& entry) {
    return descends.at(entry.first.dataset) && !counted[entry.first.dataset];
  });
  for (uint32_t dataset = 0; dataset < program.datasets.size(); ++dataset) {
    if (!descends[dataset]) continue;
    valid_from[dataset] = next_number();
    for (Seat& seat : seats) {
      std::erase_if(seat.kept, [&](const KeptBlock& kept) {
        return kept.id.kind == BlockKind::kept && kept.id.of == dataset;
      });
    }
  }
}

}  // namespace ordain::rdd
