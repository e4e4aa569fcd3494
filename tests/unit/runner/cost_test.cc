// Bounds the stops of programs, which cause most of the runner's cost, and checks what saves them.
#include "tests/unit/runner/driver.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/tracee.h"

namespace ordain::runner {
namespace {

using Cost = RunnerTest;

TEST_F(Cost, AsyncioStopsOnlyToPollAndRead) {
  Driver node = python(R"(
import asyncio
async def main():
    lines = asyncio.StreamReader()
    protocol = asyncio.StreamReaderProtocol(lines)
    await asyncio.get_running_loop().connect_read_pipe(lambda: protocol, sys.stdin)
    async for line in lines: os.write(1, b'.')
asyncio.run(main()))");
  EXPECT_EQ(node.wake_at, ProgramOutput::kNever);  // it has started within the head start
  const uint64_t before = stops_at_calls();
  for (int i = 0; i < 100; ++i) node.send("request\n").run_for(kMillisecond);
  EXPECT_EQ(node.seen.out, std::string(100, '.')) << node.seen.log;
  EXPECT_GE(stops_at_calls() - before, 100U);
  EXPECT_LE(stops_at_calls() - before, 310U);
}

TEST_F(Cost, TheMonitorOfGoSleepsUntilItIsNeeded) {
  if (find_program("go").empty()) GTEST_SKIP() << "go is not installed";
  const std::string program = built("go build -ldflags='-s -w'", "monitor.go");
  const auto stops_with = [&](const ProgramStart& how) {
    Driver node = start({program}, how);
    const uint64_t before = stops_at_calls();
    node.run_for(400 * kMillisecond);
    const uint64_t stops = stops_at_calls() - before;
    EXPECT_EQ(node.run_for(10 * kSecond).seen.out, "true\ntrue\ntrue\ntrue\n") << node.seen.log;
    return stops;
  };
  const uint64_t lazy = stops_with({}),
                 eager = stops_with({.rules = EngineRules::of_engine("0.8")});
  stops_with({.stalls = true});  // with several processors
  EXPECT_LE(lazy, 200U);         // two polls for each of 80 sleeps, and a few more
  EXPECT_LT(lazy + 100, eager);
}

TEST_F(Cost, PrivateDataAtAFixedAddressIsMappedWithoutAStop) {
  if (host_limits_memory()) GTEST_SKIP() << "the runner must see each failed allocation";
  Driver node = python(R"(
import ctypes
mmap = ctypes.CDLL(None).mmap
mmap.restype, mmap.argtypes = ctypes.c_long, [ctypes.c_long] * 6
read_write, private_anonymous, fixed = 3, 0x22, 0x10
at = mmap(0, 4096, read_write, private_anonymous, -1, 0)
input()
print(all(mmap(at, 4096, read_write, private_anonymous | fixed, -1, 0) == at for _ in range(100)))
input())");
  const uint64_t before = stops_at_calls();
  EXPECT_EQ(node.send("\n").run_for(kMillisecond).seen.out, "True\n") << node.seen.log;
  EXPECT_LE(stops_at_calls() - before, 20U);
}

TEST_F(Cost, ClockReadingsDifferInMicrosecondsAndRarelyStop) {
  Driver node = python(R"(
def differ(clock, count):
    readings = [int(clock() * 1e6) for _ in range(count)]
    print(readings == sorted(set(readings)))
differ(time.process_time, 20), input(), differ(time.time, 10000), differ(time.monotonic, 10000)
input())");
  const uint64_t before = stops_at_calls();
  EXPECT_EQ(node.send("\n").run_for(200 * kMillisecond).seen.out, "True\nTrue\nTrue\n");
  EXPECT_LE(stops_at_calls() - before, 110U);
}

}  // namespace
}  // namespace ordain::runner
