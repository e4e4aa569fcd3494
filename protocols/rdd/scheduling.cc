// Who gets what: tasks go where their input is, and wait a moment for it (delay scheduling, section
// 5.1); slow ones are started a second time.
#include <algorithm>

#include "protocols/rdd/driver.h"

namespace ordain::rdd {

bool Driver::has_room(const Seat& seat, const Config& config) const {
  return seat.available() && seat.life > 0 && seat.attempts.size() < config.slots;
}

// Whether the stage's tasks may run far from their input by now.
bool Driver::has_waited(const StageQueue& queue, Ctx& ctx) const {
  return ctx.now() - ready_since.at(queue.first().stage) >= ctx.config().locality_wait;
}

// Returns the next executor that can start a ready task, or kNoNode, which is above all others.
// While every task waits for an executor near its input, no other executor is looked at.
NodeId Driver::next_taker(NodeId after, Ctx& ctx) {
  const auto is_free = [&](NodeId executor) { return has_room(seat(executor), ctx.config()); };
  NodeId out = kNoNode;
  for (const StageQueue& queue : ready.queues()) {
    if (queue.has_task_near_nobody() || has_waited(queue, ctx)) {
      for (NodeId executor(after.value + 1); executor.value <= seats.size(); ++executor.value) {
        if (is_free(executor)) return executor;
      }
      return kNoNode;
    }
    NodeId executor = queue.next_near(after);
    while (executor < out && !is_free(executor)) executor = queue.next_near(executor);
    out = std::min(out, executor);
  }
  return out;
}

void Driver::offer(NodeId executor, Ctx& ctx) {
  while (has_room(seat(executor), ctx.config())) {
    const std::optional<ReadyTask> task = take_best(executor, ctx);
    if (!task) break;
    const bool again = stages[task->stage].tasks[task->partition].tried;
    start(*task, executor, again ? Reason::again : Reason::first, ctx);
  }
}

// The best ready task for this executor, of the first job or of the one that has least.
std::optional<ReadyTask> Driver::take_best(NodeId executor, Ctx& ctx) {
  std::map<uint32_t, size_t> running;  // by action, if that counts
  if (ctx.config().sharing == Sharing::fair && jobs.size() > 1) {
    for (const Seat& seat : seats) {
      for (const RunningTask& task : seat.attempts) ++running[task.order.action];
    }
  }
  // The fewest, the oldest, the nearest: in that order.
  std::pair<std::pair<size_t, uint32_t>, bool> best{{~size_t{0}, kNone}, true};
  std::optional<std::pair<size_t, uint32_t>> chosen;  // a queue and a partition
  for (size_t i = 0; i < ready.queues().size(); ++i) {
    const StageQueue& queue = ready.queues()[i];
    const std::optional<uint32_t> near = queue.first_for(executor);
    if (!near && !has_waited(queue, ctx)) continue;
    const uint32_t action = queue.first().action;
    const std::pair rank{std::pair{running.contains(action) ? running[action] : 0, action}, !near};
    if (rank >= best) continue;
    best = rank;
    chosen = {i, near.value_or(queue.first().partition)};
  }
  if (!chosen) return std::nullopt;
  return ready.take(chosen->first, chosen->second);
}

void Driver::start(const ReadyTask& task, NodeId executor, Reason reason, Ctx& ctx) {
  const bool local = std::find(task.near.begin(), task.near.end(), executor) != task.near.end();
  stages[task.stage].start(task.partition);
  StageTry& now = tries[task.stage];
  const uint32_t number = now.attempts[task.partition]++;
  seat(executor).attempts.push_back(
      {{next_number(), task.action, task.stage, task.partition, now.retry, number, version},
       ctx.now()});
  ctx.fact(TaskStarted{task.stage, task.partition, executor, reason, local});
}

// When three in four of a stage's tasks are done: what takes longer than the others did is started
// once more, the oldest first. Whoever is done first counts.
void Driver::speculate(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!config.speculation || config.broken(Mutant::no_speculation) || !ready.empty()) return;
  std::vector<std::pair<RunningTask, NodeId>> slow;
  for_each_seat([&](NodeId executor, const Seat& seat) {
    for (const RunningTask& running : seat.attempts) {
      const TaskTable& stage = stages[running.order.stage];
      const bool late = stage.timed > 0 && stage.completed * 4 >= stage.tasks.size() * 3 &&
                        (ctx.now() - running.since).ns > stage.took.ns / stage.timed * 3 / 2;
      const bool alone = stage.tasks[running.order.partition].running == 1;
      if (late && alone) slow.emplace_back(running, executor);
    }
  });
  if (slow.empty()) return;
  Directory now = directory.as<Directory>();
  std::erase_if(slow, [&](const auto& entry) {
    const TaskOrder& order = entry.first.order;
    return !can_run(needs(order.stage, order.partition, now, config), now);
  });
  std::stable_sort(slow.begin(), slow.end(),
                   [](const auto& a, const auto& b) { return a.first.since < b.first.since; });
  auto next = slow.begin();
  for_each_seat([&](NodeId executor, const Seat& seat) {
    if (next == slow.end() || executor == next->second || !has_room(seat, config)) return;
    const TaskOrder& order = next->first.order;
    start({order.action, order.stage, order.partition, {}}, executor, Reason::speculative, ctx);
    ++next;
  });
}

}  // namespace ordain::rdd
