// Stalls change when a thread runs, and nothing else.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "tests/support/paths.h"
#include "tests/unit/runner/driver.h"
#include "tools/programs/runner/code/sites.h"

namespace ordain::runner {
namespace {

using TimedRequests = std::multimap<int64_t, StallRequest>;

// Plays the world's part. Lists each stall as the request that repeats it.
class StalledProgram : public Program {
 public:
  StalledProgram(std::unique_ptr<Program> program, TimedRequests plan, TimedRequests& listed)
      : program_(std::move(program)), plan_(std::move(plan)), listed_(listed) {}

  ProgramOutput step(const ProgramInput& plain) override {
    ProgramInput input = plain;
    input.stalls.begins_instant = true;
    for (const auto& [from, request] : plan_) {
      if (from <= input.now) input.stalls.requests.push_back(request);
    }
    ProgramOutput output = program_->step(input);
    for (const ThreadStall& stall : output.stalls) {
      listed_.emplace(input.now, StallRequest{listed_.size() + 1, stall.site, stall.nth,
                                              stall.length, stall.length});
    }
    // A copy must keep its breakpoints and its stalled threads.
    if (!output.stalls.empty() && listed_.size() % 16 == 0) {
      if (std::unique_ptr<Program> other = program_->copy()) program_ = std::move(other);
    }
    return output;
  }
  std::unique_ptr<Program> copy() override { return nullptr; }

 private:
  std::unique_ptr<Program> program_;
  TimedRequests plan_;
  TimedRequests& listed_;
};

using ThreadStalls = RunnerTest;

TEST_F(ThreadStalls, BreakpointsAreInvisibleAndAListRepeatsTheSamples) {
  if (find_program("cc").empty()) GTEST_SKIP() << "no C compiler";
  const std::string program = outside.path("program"), library = outside.path("libx.so");
  const std::string compile = "cc -w " + test::source_dir() + "/tests/runner/breakpoints.c -o ";
  ASSERT_EQ(
      std::system((compile + program + " && " + compile + library + " -shared -DLIBRARY").c_str()),
      0);
  const auto run = [&](const TimedRequests& plan, TimedRequests& listed) {
    Driver driver(std::make_unique<StalledProgram>(
        launch(command({program, library}), {.stalls = true}), plan, listed));
    driver.run_for(100 * kSecond);
    EXPECT_EQ(driver.seen.out, "ok\n") << driver.seen.log << driver.why_ended;
    return driver.seen;
  };
  std::set<std::string> places;
  for (uint64_t seed = 1; seed <= 8; ++seed) {
    TimedRequests sampled, repeated;
    const Transcript first =
        run({{0, {1, {}, 1, milliseconds(1), milliseconds(8), seed}}}, sampled);
    EXPECT_EQ(run(sampled, repeated), first) << seed;
    EXPECT_TRUE(repeated == sampled) << seed;
    for (const auto& [time, stall] : sampled) places.insert(stall.site.call + stall.site.function);
  }
  EXPECT_TRUE(places.contains("lseek"));
  if (!why_no_code_sites().empty()) GTEST_SKIP() << why_no_code_sites();
  for (const char* function : {"work", "on_trap", "in_child", "after_exec", "in_library"}) {
    EXPECT_TRUE(places.contains(function)) << function;
  }
}

TEST_F(ThreadStalls, ASpinningThreadLetsOthersTakeItsLock) {
  if (find_program("cc").empty()) GTEST_SKIP() << "no C compiler";
  const std::string program = built("cc -pthread", "polled_flag.c");
  for (const bool stalls : {false, true}) {
    EXPECT_EQ(start({program}, {.stalls = stalls}).seen.out, "ok\n") << stalls;
  }
}

TEST_F(ThreadStalls, HealingEndsAStall) {
  const auto program = launch(command({find_program("nproc")}), {.stalls = true});
  const StallRequest request{1, {"write"}, 1, seconds(9), seconds(9)};
  EXPECT_EQ(program->step({.stalls = {{request}, true}}).wake_at, 9 * kSecond);
  const ProgramOutput output = program->step({.now = kSecond, .stalls = {.has_healed = true}});
  ASSERT_EQ(output.end, ProgramEnd::exited);
  EXPECT_GT(std::stoi(output.pieces.back().text), 1);
}

}  // namespace
}  // namespace ordain::runner
