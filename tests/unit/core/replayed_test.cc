#include "sim/core/replayed.h"

#include <gtest/gtest.h>

#include <stdexcept>

namespace ordain {
namespace {

// What the instances of one test share.
struct Outside {
  bool can_copy = true;
  int added_to_outputs = 0;
  int starts = 0;
  int steps = 0;
};

// The instance is a running sum.
struct SumDriver {
  using Instance = int;
  using Input = int;
  using Output = int;
  Outside* outside;

  std::unique_ptr<int> start(int& output) const {
    ++outside->starts;
    output = 0;
    return std::make_unique<int>(0);
  }
  int step(int& sum, int input) const {
    ++outside->steps;
    sum += input;
    return sum + outside->added_to_outputs;
  }
  std::unique_ptr<int> copy(int sum) const {
    return outside->can_copy ? std::make_unique<int>(sum) : nullptr;
  }
  static std::string describe(int output) { return std::to_string(output); }
  [[noreturn]] static void diverged(uint64_t step, const std::string& first,
                                    const std::string& second) {
    throw std::runtime_error(std::to_string(step) + ": " + first + " and " + second);
  }
};

Replayed<SumDriver> after_two_steps(Outside& outside) {
  Replayed<SumDriver> out;
  out.start({&outside});
  out.step(1);
  out.step(2);
  return out;
}

TEST(Replayed, CopiesAreIndependentWithAndWithoutCopiesOfTheInstance) {
  for (const bool can_copy : {true, false}) {
    Outside outside{can_copy};
    Replayed<SumDriver> first = after_two_steps(outside);
    Replayed<SumDriver> second = first;
    EXPECT_EQ(first.step(10), 13);
    EXPECT_EQ(second.step(100), 103);
    EXPECT_EQ(first.step(10), 23);
    EXPECT_EQ(outside.starts, can_copy ? 1 : 2);
    EXPECT_EQ(outside.steps, can_copy ? 5 : 7);
  }
}

TEST(Replayed, AReplayNamesTheFirstStepThatDiffers) {
  Outside outside{false};
  Replayed<SumDriver> first = after_two_steps(outside);
  Replayed<SumDriver> second = first;
  first.step(10);
  outside.added_to_outputs = 50;
  try {
    second.step(100);
    ADD_FAILURE() << "the replay passed";
  } catch (const std::runtime_error& error) {
    EXPECT_STREQ(error.what(), "1: 1 and 51");
  }
}

TEST(Replayed, ALongListIsDestroyedWithoutRecursion) {
  Outside outside;
  Replayed<SumDriver> value;
  value.start({&outside});
  for (int i = 0; i < 300'000; ++i) value.step(0);
  EXPECT_EQ(value.steps(), 300'000U);
  value.start({&outside});
  EXPECT_EQ(value.steps(), 0U);
}

}  // namespace
}  // namespace ordain
