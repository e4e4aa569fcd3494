// What can run: from each job that runs back to what is there (section 5.1). A stage's tasks wait
// for the shuffles that they read, but for no others; what is kept is not made again, nor what lies
// behind it.
//
// The driver plans again whenever a stage completes. For a job of many stages it remembers which
// ones it needs, and looks only at the first of them until something is lost or comes back.
#include <algorithm>

#include "protocols/rdd/driver.h"

namespace ordain::rdd {
namespace {

constexpr size_t kStagesOfLongJob = 32;
// A long job is planned up to so many stages that have to wait, or so many ready tasks for a slot.
constexpr size_t kWaitingStagesPlanned = 4;
constexpr size_t kTasksPlannedPerSlot = 4;

}  // namespace

// The next ones in the program's order, as soon as the results are there that they read.
void Driver::start_jobs(Ctx& ctx) {
  const Config& config = ctx.config();
  const auto started = static_cast<uint32_t>(done.size() + jobs.size());
  for (uint32_t next = started; next < config.plan->actions.size(); ++next) {
    if (jobs.size() == config.jobs) return;
    if (!config.submitted_lines.empty() && next >= backlog.submitted) return;
    const Action& action = config.plan->actions[next];
    const bool waits = std::any_of(action.after.begin(), action.after.end(),
                                   [&](uint32_t other) { return done.count(other) == 0; });
    if (waits) return;
    jobs.push_back(next);
    answers[next].resize(config.plan->tasks_of(action.stage));
    files[next].resize(answers[next].size());
    ctx.fact(JobStarted{next});
    if (stages[action.stage].all_completed()) {
      end_job(next, ctx);  // it has no partitions
    } else {
      moved = true;
    }
  }
}

// Is called when the stages that jobs need may have changed, other than by being completed.
void Driver::replan() {
  moved = true;
  backlog.stages.clear();
}

// Whether the executor has a partition that the last plan found nowhere, and that has no lineage to
// compute it from. A failed fetch removes a partition from the plan even if its holder is alive.
bool Driver::restores_checkpoint(const Seat& seat) const {
  if (cut.empty() || !directory.is<Directory>()) return false;
  return std::any_of(seat.kept.begin(), seat.kept.end(), [&](const KeptBlock& kept) {
    return kept.id.kind == BlockKind::kept && cut.count(kept.id.of) > 0 &&
           directory.as<Directory>().kept.count({kept.id.of, kept.id.partition}) == 0;
  });
}

void Driver::plan(Ctx& ctx) {
  moved = false;
  ready.clear();
  Directory now{version = next_number(), {}, {}, cut};
  for_each_seat([&](NodeId executor, const Seat& seat) {
    if (!seat.available()) now.unavailable.insert(executor);
    if (seat.lost) return;
    for (const auto& [id, attempt] : seat.kept) {
      if (id.kind == BlockKind::kept && (!seat.excluded || cut.count(id.of) > 0))
        now.kept[{id.of, id.partition}].push_back(executor);
    }
  });
  std::set<uint32_t> seen;
  for (const uint32_t action : jobs) plan_job(action, now, seen, ctx.config());
  for (const Seat& seat : seats) {
    for (const RunningTask& running : seat.attempts)
      needs(running.order.stage, running.order.partition, now, ctx.config());
  }
  directory = Payload::make(std::move(now));
  for (const StageQueue& queue : ready.queues())
    ready_since.try_emplace(queue.first().stage, ctx.now());
}

// A stage's number is higher than those of the stages that it reads.
void Driver::plan_job(uint32_t action, Directory& now, std::set<uint32_t>& seen,
                      const Config& config) {
  const auto known = backlog.stages.find(action);
  if (known == backlog.stages.end()) {
    std::set<uint32_t> needed = want(action, config.plan->actions[action].stage, now, seen, config);
    if (needed.size() > kStagesOfLongJob) backlog.stages[action] = std::move(needed);
    return;
  }
  const size_t enough = ready.size() + kTasksPlannedPerSlot * config.slots * seats.size();
  size_t waiting = 0;
  auto next = known->second.begin();
  while (next != known->second.end() && waiting < kWaitingStagesPlanned && ready.size() < enough) {
    if (stages[*next].all_completed()) {
      next = known->second.erase(next);
      continue;
    }
    const size_t before = ready.size();
    want(action, *next, now, seen, config);
    if (ready.size() == before && !stages[*next].idle.empty()) ++waiting;
    ++next;
  }
}

// Finds the ready tasks of this stage and of those that it waits for. Returns the stages it
// visited.
std::set<uint32_t> Driver::want(uint32_t action, uint32_t stage, Directory& now,
                                std::set<uint32_t>& seen, const Config& config) {
  std::set<uint32_t> visited;
  std::vector<uint32_t> open{stage};
  while (!open.empty()) {
    const uint32_t next = open.back();
    open.pop_back();
    if (!seen.insert(next).second) continue;
    visited.insert(next);
    std::set<uint32_t> missing;
    for (const uint32_t partition : stages[next].idle) {
      const Needs task = needs(next, partition, now, config);
      if (can_run(task, now)) ready.add({action, next, partition, near(task, now, config)});
      for (const Shuffled& from : task.shuffled) {
        if (!stages[from.stage].all_completed()) missing.insert(from.stage);
      }
    }
    open.insert(open.end(), missing.rbegin(), missing.rend());
  }
  return visited;
}

// Also tells in the directory who has it.
Needs Driver::needs(uint32_t stage, uint32_t partition, Directory& now,
                    const Config& config) const {
  const Needs out =
      needs_of(*config.plan, stage, partition, [&](const PartitionId& id) { return now.has(id); });
  for (const Shuffled& shuffled : out.shuffled) {
    std::vector<NodeId>& holders = now.shuffled[shuffled.stage];
    if (!holders.empty()) continue;
    for (const mapreduce::Task& task : stages[shuffled.stage].tasks) holders.push_back(task.worker);
  }
  return out;
}

// Whether all that it reads is there now. What has no lineage any more comes back with one of those
// who have it on their disk.
bool Driver::can_run(const Needs& needs, const Directory& now) const {
  return std::all_of(needs.shuffled.begin(), needs.shuffled.end(),
                     [&](const Shuffled& from) { return stages[from.stage].all_completed(); }) &&
         std::all_of(needs.blocks.begin(), needs.blocks.end(), [&](const BlockId& id) {
           return id.kind != BlockKind::kept || now.kept.count({id.of, id.partition}) > 0;
         });
}

// Where a partition is kept counts more than where its input lies.
std::vector<NodeId> Driver::near(const Needs& needs, const Directory& now,
                                 const Config& config) const {
  std::vector<NodeId> of_input;
  for (const BlockId& id : needs.blocks) {
    if (id.kind == BlockKind::kept) return now.kept.at({id.of, id.partition});
    if (id.kind != BlockKind::input) continue;
    for (uint32_t i = 0; i < config.copies(); ++i)
      of_input.push_back(config.holder(id.partition, i));
  }
  return of_input;
}

}  // namespace ordain::rdd
