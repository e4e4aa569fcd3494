// What can run: from each job that runs back to what is there (section 5.1). A stage's tasks wait
// for the shuffles that they read, but for no others; what is kept is not made again, nor what lies
// behind it.
#include <algorithm>

#include "protocols/rdd/driver.h"

namespace ordain::rdd {

// The next ones in the program's order, as soon as the results are there that they read.
void Driver::start_jobs(Ctx& ctx) {
  const Config& config = ctx.config();
  for (uint32_t next = 0; next < config.plan->actions.size(); ++next) {
    if (jobs.size() == config.jobs) return;
    if (done.count(next) > 0 || std::find(jobs.begin(), jobs.end(), next) != jobs.end()) continue;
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
  for (const uint32_t action : jobs)
    want(action, ctx.config().plan->actions[action].stage, now, seen, ctx.config());
  for (const Seat& seat : seats) {
    for (const RunningTask& running : seat.attempts)
      needs(running.order.stage, running.order.partition, now, ctx.config());
  }
  directory = Payload::make(std::move(now));
  for (const ReadyTask& task : ready) ready_since.emplace(task.stage, ctx.now());
}

void Driver::want(uint32_t action, uint32_t stage, Directory& now, std::set<uint32_t>& seen,
                  const Config& config) {
  std::vector<uint32_t> open{stage};
  while (!open.empty()) {
    const uint32_t next = open.back();
    open.pop_back();
    if (!seen.insert(next).second) continue;
    std::set<uint32_t> missing;
    for (const uint32_t partition : stages[next].idle) {
      const Needs task = needs(next, partition, now, config);
      if (can_run(task, now)) ready.push_back({action, next, partition, near(task, now, config)});
      for (const Shuffled& from : task.shuffled) {
        if (!stages[from.stage].all_completed()) missing.insert(from.stage);
      }
    }
    open.insert(open.end(), missing.rbegin(), missing.rend());
  }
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
