#include "tools/programs/step_cache.h"

#include <gtest/gtest.h>

#include "sim/core/node_error.h"
#include "sim/explore/repeated_runs.h"
#include "tools/programs/reuse.h"

namespace ordain::programs {
namespace {

enum class Copies : uint8_t { exact, inexact, refused, failing };

// Its programs log all the input that they have received.
struct EchoLauncher final : ProgramLauncher {
  struct Echo final : Program, runner::HasFootprint {
    Echo(EchoLauncher& launcher, std::string text)
        : owner(launcher), received(std::move(text)), alive(launcher.alive) {}

    ProgramOutput step(const ProgramInput& input) override {
      ++owner.steps;
      return {.log = received += input.text, .end = owner.end};
    }
    std::unique_ptr<Program> copy() override {
      if (owner.copies == Copies::failing) throw RunAborted("no descriptors");
      if (owner.copies == Copies::refused) return nullptr;
      return std::make_unique<Echo>(owner, owner.copies == Copies::exact ? received : "?");
    }
    runner::Footprint footprint() override { return {.memory = 10, .threads = 1}; }

    EchoLauncher& owner;
    std::string received;
    std::shared_ptr<int> alive;
  };

  Started start(const ProgramStart&) override { return {std::make_unique<Echo>(*this, noise), {}}; }
  std::string likely_nondeterminism() override { return ""; }
  std::map<std::string, std::string> files_read() override { return {}; }

  size_t steps = 0;
  Copies copies = Copies::exact;
  ProgramEnd end = ProgramEnd::running;
  std::string noise;
  std::shared_ptr<int> alive = std::make_shared<int>();
};

struct CachedSteps : ::testing::Test {
  // Takes a step for each letter, and returns how many steps have reached a process.
  size_t real_steps(const std::string& letters, const ProgramStart& how = {}) const {
    const std::unique_ptr<Program> program = with_step_cache(real, limits)->start(how).program;
    std::string log;
    for (const char letter : letters) log = program->step({.text = {letter}}).log;
    EXPECT_EQ(log, letters);
    return std::exchange(real->steps, 0);
  }
  long processes() const { return real->alive.use_count() - 1; }

  const std::shared_ptr<EchoLauncher> real = std::make_shared<EchoLauncher>();
  const std::string prefix = std::string(1000, '.');
  StepCacheLimits limits{.copies = {}};
  std::optional<RepeatedRuns> scope{std::in_place};
};

TEST_F(CachedSteps, KnownStepsNeedNoProcessAndNewOnesStartFromACopy) {
  EXPECT_EQ(real_steps(prefix + "a"), 1001U);
  EXPECT_EQ(real_steps(prefix + "a"), 0U);
  EXPECT_LT(real_steps(prefix + "b"), 300U);
  EXPECT_EQ(real_steps(prefix + "c"), 1U);
  EXPECT_EQ(real_steps(prefix + "a"), 0U);
  scope.reset();
  EXPECT_EQ(processes(), 0);
  EXPECT_EQ(real_steps(prefix + "a"), 1001U);
}

TEST_F(CachedSteps, AVerificationSuppliesTheDeferredCopies) {
  {
    const DeferredCopies deferred;
    real_steps(prefix + "a");
  }
  EXPECT_EQ(processes(), 0);
  EXPECT_EQ(real_steps(prefix + "a", {.cold = true}), 1001U);
  EXPECT_LT(real_steps(prefix + "b"), 300U);
}

TEST_F(CachedSteps, ColdAndDifferentStartsShareNothing) {
  const auto disk = [](uint64_t inode) {
    return ProgramStart{.disk = std::make_shared<FileImage>(FileImage{.last_inode = inode})};
  };
  const ProgramStart starts[] = {{}, {.cold = true}, {.cold = true}, {.seed = 1}, disk(2), disk(3)};
  for (const ProgramStart& how : starts) EXPECT_EQ(real_steps("ab", how), 2U);
  EXPECT_EQ(real_steps("ab", disk(2)), 0U);
}

TEST_F(CachedSteps, AProgramWithoutGoodCopiesStartsAgain) {
  for (const Copies copies : {Copies::inexact, Copies::refused, Copies::failing}) {
    scope.emplace();
    real->copies = copies;
    real_steps(prefix + "a");
    EXPECT_GE(real_steps(prefix + "b"), 1001U);
    EXPECT_EQ(RepeatedRuns::abandon_cache(), copies == Copies::inexact);
    EXPECT_EQ(real_steps(prefix + "b"), 1001U);
  }
}

TEST_F(CachedSteps, ANewProcessThatDiffersIsReported) {
  real_steps("ab");
  real->noise = "!";
  EXPECT_THROW(real_steps("ac"), NondeterminismError);
}

TEST_F(CachedSteps, ALimitOfTheRunnerIsNotStored) {
  real->end = ProgramEnd::busy_loop;
  real_steps("a");
  EXPECT_EQ(real_steps("a"), 1U);
}

TEST_F(CachedSteps, CopiesStayWithinEachLimit) {
  const std::pair<CopyLimits, long> cases[] = {
      {{.copies = 3}, 3}, {{.threads = 2}, 2}, {{.bytes = 19}, 1}, {{.descriptors = 1}, 0}};
  for (const auto& [lower, kept] : cases) {
    scope.emplace();
    limits.copies = lower;
    real_steps(prefix + "a");
    real_steps(prefix + "b");
    EXPECT_EQ(processes(), kept);
  }
}

TEST_F(CachedSteps, AFullCacheStoresNoMoreAndDiscardsUnusedTrees) {
  limits.bytes = 10'000;
  real_steps(prefix);
  EXPECT_EQ(real_steps(prefix), 1000U);
  real_steps("ab", {.seed = 1});
  EXPECT_EQ(real_steps("ab", {.seed = 1}), 0U);
  EXPECT_EQ(real_steps(".."), 2U);
}

}  // namespace
}  // namespace ordain::programs
