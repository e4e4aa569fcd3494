#include "sim/explore/campaign/slow_runs.h"

#include <gtest/gtest.h>

namespace ordain {
namespace {

TEST(SlowRuns, NamesTheRunThatTheOthersHaveOvertaken) {
  SlowRuns runs;
  runs.begin_batch({10, 11, 12, 13}, 2, 0);
  runs.end_run(10, 1000);
  runs.end_run(11, 1000);
  runs.end_run(13, 2000);
  EXPECT_FALSE(runs.slowest(10'999));
  const SlowRuns::Slow slow = runs.slowest(11'000).value();
  EXPECT_EQ(slow.run, 12U);
  EXPECT_EQ(slow.ms, 10'000);
  EXPECT_EQ(slow.usual_ms, 1000);
  runs.end_run(12, 12'000);
  EXPECT_FALSE(runs.slowest(999'000));
}

TEST(SlowRuns, NeedsAFinishedRunAndSomeSeconds) {
  SlowRuns runs;
  runs.begin_batch({0, 1}, 1, 0);
  EXPECT_FALSE(runs.slowest(999'000));
  runs.end_run(0, 1);
  EXPECT_FALSE(runs.slowest(4000));
  runs.begin_batch({2, 3}, 1, 100'000);
  EXPECT_EQ(runs.slowest(106'000).value().run, 2U);
}

TEST(SlowRuns, ARunThatEndsOutOfOrderIsNotInProgress) {
  SlowRuns runs;
  runs.begin_batch({0, 1, 2}, 1, 0);
  runs.end_run(1, 5);
  runs.end_run(0, 5);
  EXPECT_EQ(runs.slowest(9000).value().run, 2U);
}

}  // namespace
}  // namespace ordain
