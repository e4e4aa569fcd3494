// Workers save their coverage counters exactly once. This program has a stand-in for gcov's library
// with a single counter, which is why it has a folder of its own.
#include <gtest/gtest.h>
#include <sys/mman.h>

#include <atomic>
#include <new>

#include "sim/base/step_hook.h"
#include "sim/explore/campaign/worker_pool.h"

namespace ordain::fake_gcov {

struct Totals {
  std::atomic<uint64_t> saved{0}, executed{0};
};

Totals& totals() {
  static auto* const shared =
      new (mmap(nullptr, sizeof(Totals), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0))
          Totals;
  return *shared;
}

uint64_t counter = 0;

[[gnu::weak]] void dump() asm("__gcov_dump");
[[gnu::weak]] void reset() asm("__gcov_reset");
void dump() { totals().saved += counter; }
void reset() { counter = 0; }

namespace {

void execute_line() {
  ++counter;
  ++totals().executed;
}

// Number 0 waits until the other worker is in a run that never ends.
std::string work_beside_endless_run(uint32_t number) {
  execute_line();
  while (number > 0 || totals().executed < 3) step_hook({});
  return "done";
}

// Returns how often the line was executed, after checking that the saved count is the same.
uint64_t executions_after(const PoolTasks& tasks, const WorkerLimits& limits) {
  totals().saved = totals().executed = counter = 0;
  execute_line();  // the workers inherit this count
  run_forked(tasks, limits);
  EXPECT_EQ(totals().saved + counter, totals().executed);
  return totals().executed;
}

PoolTasks tasks_of(uint32_t count, std::string (*work)(uint32_t number)) {
  PoolTasks out;
  out.count = count;
  out.work = work;
  return out;
}

TEST(LineCounters, WorkersThatFinishSaveThem) {
  const auto work = [](uint32_t /*number*/) {
    execute_line();
    return std::string("done");
  };
  for (const unsigned jobs : {1U, 3U}) EXPECT_EQ(executions_after(tasks_of(10, work), {jobs}), 11U);
}

TEST(LineCounters, WorkersSaveThemWhenAResultEndsTheWork) {
  PoolTasks tasks = tasks_of(2, work_beside_endless_run);
  tasks.is_last = [](const WorkResult& /*result*/) { return true; };
  EXPECT_EQ(executions_after(tasks, {2}), 3U);
}

TEST(LineCounters, WorkersSaveThemWhenTheyAreStopped) {
  PoolTasks tasks = tasks_of(2, work_beside_endless_run);
  tasks.stop = [] { return totals().executed >= 3; };
  EXPECT_EQ(executions_after(tasks, {2}), 3U);
}

}  // namespace
}  // namespace ordain::fake_gcov
