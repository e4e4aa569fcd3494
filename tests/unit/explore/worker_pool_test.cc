#include "sim/explore/campaign/worker_pool.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <thread>

#include "sim/check/checker_time.h"
#include "sim/core/node_error.h"

namespace ordain {
namespace {

constexpr WorkerLimits kBrief{.time = milliseconds(100)};
constexpr std::chrono::milliseconds kBeyondTheLimit{1200};  // ten times kBrief's, and some

WorkResult the_one(PoolTasks tasks) {
  tasks.count = 1;
  return run_forked(tasks, kBrief).at(0);
}

TEST(WorkerPool, StopsTheTimerDuringACheckersSearch) {
  const auto timer = []() -> std::string {
    itimerval left{};
    getitimer(ITIMER_PROF, &left);
    return left.it_value.tv_sec > 0 ? "runs " : "stopped ";
  };
  PoolTasks tasks;
  tasks.count = 1;
  tasks.work = [&](uint32_t) {
    std::string out = timer();
    {
      const check::CheckerTime checking;
      out += timer();
    }
    return out + timer();
  };
  EXPECT_EQ(run_forked(tasks, {}).at(0).answer, "runs stopped runs ");
}

// Each number's first worker is killed, as by the OOM killer; a byte in a pipe says "not again".
TEST(WorkerPool, RepeatsTheWorkOfAWorkerThatIsKilledFromOutside) {
  int killed[2];
  ASSERT_EQ(pipe2(killed, O_NONBLOCK), 0);
  PoolTasks tasks;
  tasks.count = 8;
  tasks.work = [&](uint32_t number) {
    char byte = 0;
    if (read(killed[0], &byte, 1) != 1 && write(killed[1], &byte, 1) == 1) raise(SIGKILL);
    return std::to_string(number);
  };
  const std::vector<WorkResult> results = run_forked(tasks, {});
  ASSERT_EQ(results.size(), 8u);
  for (const WorkResult& result : results) EXPECT_EQ(result.answer, std::to_string(result.number));
  close(killed[0]);
  close(killed[1]);
}

TEST(WorkerPool, PassesOnTheReasonOfAnAbortedRun) {
  PoolTasks tasks;
  tasks.work = [](uint32_t) -> std::string { throw NondeterminismError("n0 wrote two lines"); };
  try {
    the_one(tasks);
    FAIL() << "the pool returned a result";
  } catch (const RunAborted& error) {
    EXPECT_STREQ(error.what(), "n0 wrote two lines");
  }
}

TEST(WorkerPool, DoesNotWaitForWorkAfterTheLastResult) {
  PoolTasks tasks;
  tasks.count = 100;
  tasks.work = [](uint32_t number) {
    if (number > 2) pause();
    return std::to_string(number);
  };
  tasks.is_last = [](const WorkResult& result) { return result.answer == "2"; };
  EXPECT_EQ(run_forked(tasks, kBrief).size(), 3u);
}

TEST(WorkerPool, GivesUpOnWorkThatIsKilledEveryTime) {
  PoolTasks tasks;
  tasks.work = [](uint32_t) { return std::to_string(raise(SIGKILL)); };
  EXPECT_EQ(the_one(tasks).end, WorkResult::End::exhausted);
}

// It takes no processor time, so that limit would never end it.
TEST(WorkerPool, EndsAWorkerThatSleepsForEver) {
  PoolTasks tasks;
  tasks.work = [](uint32_t) -> std::string {
    for (;;) pause();
  };
  const WorkResult result = the_one(tasks);
  EXPECT_EQ(result.end, WorkResult::End::hung);
  EXPECT_EQ(result.answer, "blocked for 1s without finishing");
}

TEST(WorkerPool, WaitsForAWorkerThatSomebodyHasStopped) {
  PoolTasks tasks;
  tasks.work = [](uint32_t) {
    raise(SIGSTOP);
    return std::string("done");
  };
  siginfo_t stopped{};
  std::chrono::steady_clock::time_point since;
  tasks.progress = [&](uint32_t done) {
    const auto now = std::chrono::steady_clock::now();
    if (stopped.si_pid == 0) {
      waitid(P_ALL, 0, &stopped, WSTOPPED | WNOHANG);
      since = now;
    } else if (done == 0 && now - since > kBeyondTheLimit) {
      kill(stopped.si_pid, SIGCONT);
    }
  };
  EXPECT_EQ(the_one(tasks).answer, "done");
}

// As after Ctrl-Z and fg: between two looks at the worker any time may have passed.
TEST(WorkerPool, BlamesNoWorkerForTheTimeThatTheCampaignWasAway) {
  int wake[2];
  ASSERT_EQ(pipe(wake), 0);
  PoolTasks tasks;
  tasks.work = [&](uint32_t) {
    char byte = 0;
    return std::string(read(wake[0], &byte, 1) == 1 ? "done" : "not woken");
  };
  int calls = 0;
  tasks.progress = [&](uint32_t) {
    if (++calls == 2) std::this_thread::sleep_for(kBeyondTheLimit);
    if (calls != 4) return;
    EXPECT_EQ(write(wake[1], "!", 1), 1);
  };
  EXPECT_EQ(the_one(tasks).answer, "done");
  for (const int end : wake) close(end);
}

}  // namespace
}  // namespace ordain
