// The timer that interrupts the runner's waits.
#include "tools/programs/runner/supervision/supervision.h"

#include <gtest/gtest.h>

#include <set>

namespace ordain::runner {
namespace {

TEST(LookPeriod, CoversEveryPhaseOfTheKernelTickWithinASecond) {
  constexpr int64_t kPhases = 20;
  for (const int hertz : {100, 250, 300, 1000}) {
    const int64_t tick = kSecond / hertz;
    std::set<int64_t> phases;
    for (int64_t at = 0; at < kSecond; at += kLookEvery) phases.insert(at % tick * kPhases / tick);
    EXPECT_EQ(std::ssize(phases), kPhases) << "CONFIG_HZ=" << hertz;
  }
}

}  // namespace
}  // namespace ordain::runner
