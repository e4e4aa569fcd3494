// A live node has a monotonic clock, and its tape keeps that clock's readings.
#include "tools/live/tape.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/scenario/payloads.h"
#include "tests/support/process.h"
#include "tests/support/scenarios.h"

namespace ordain::live {
namespace {

TEST(Tape, KeepsTheMonotonicClock) {
  const RunSpec spec =
      make_run_spec(test::load(test::scenario_path("raft/lease_reads")), builtin_registry());
  const test::TemporaryFolder folder;
  Tape tape(folder.path("n1.tape"));
  // A restarted server notes the time, because it may have granted a lease.
  for (const auto& [now, offset] : {std::pair(5, 0), std::pair(8, 3), std::pair(8, 0)}) {
    Input start;
    start.now = LocalTime{seconds(now).ns};
    start.clock_offset = seconds(offset);
    tape.record({0, 1, start, Durable()}, payloads_of(make_cast(spec)));
  }
  std::vector<uint64_t> states;
  TapeViewer viewer;
  viewer.after = [&](uint64_t, const Input&, const Machine& machine) {
    states.push_back(machine.state_hash());
  };
  ASSERT_EQ(play_tape(folder.path("n1.tape"), spec, NodeId(0), viewer), 3U);
  EXPECT_EQ(states[0], states[1]);
  EXPECT_NE(states[1], states[2]);
}

}  // namespace
}  // namespace ordain::live
