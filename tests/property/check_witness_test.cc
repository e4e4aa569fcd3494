// The greedy guess of a linearization and the validator of witnesses, against brute force.
#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <string_view>

#include "sim/check/lin/check.h"
#include "sim/check/lin/greedy.h"
#include "sim/check/lin/witness.h"
#include "tests/property/check_histories.h"
#include "tests/support/samples.h"

namespace ordain::check {
namespace {

History small_history(Model model, uint32_t operations, testing::Draws& draws) {
  const testing::Shape shape{model, operations, 2 + static_cast<uint32_t>(draws.below(3)),
                             static_cast<uint32_t>(draws.below(4)),
                             static_cast<uint32_t>(draws.below(3) * 2)};
  History out = testing::random_history(shape, draws);
  if (draws.one_in(2)) testing::mutate(out, draws);
  return out;
}

lin::Object whole(const History& history) {
  lin::Object out{Value(), std::vector<uint32_t>(history.operations.size())};
  std::iota(out.operations.begin(), out.operations.end(), 0U);
  return out;
}

void add_unanswered(History& history, const char* f, const Value& argument) {
  Operation& op = history.operations.emplace_back();
  op.process = op.invoke = history.events++;
  op.f = f;
  op.argument = argument;
}

void add_read(History& history, int64_t result) {
  add_unanswered(history, "read", Value());
  Operation& op = history.operations.back();
  op.outcome = Outcome::Ok;
  op.result = Value(result);
  op.complete = history.events++;
}

// Tries every sequence of distinct operations that begins with `order`.
bool has_witness(const History& history, const Spec& spec, std::vector<uint32_t>& order) {
  if (lin::is_witness(history, whole(history).operations, order, spec)) return true;
  for (uint32_t op = 0; op < history.operations.size(); ++op) {
    if (std::count(order.begin(), order.end(), op) > 0) continue;
    order.push_back(op);
    if (has_witness(history, spec, order)) return true;
    order.pop_back();
  }
  return false;
}

TEST(CheckWitnessTest, SomeOrderIsValidExactlyIfTheHistoryIsLinearizable) {
  testing::Draws draws(5);
  int refuted = 0;
  const int rounds = test::sample(60, 300, 3000);
  for (int i = 0; i < rounds; ++i) {
    for (const Model model : {Model::Register, Model::Queue, Model::Counter, Model::Lock}) {
      const History history = small_history(model, 5, draws);
      const bool expected = testing::brute_force_linearizable(history, model, Value());
      std::vector<uint32_t> order;
      ASSERT_EQ(has_witness(history, *make_spec(model, Value()), order), expected)
          << testing::print(history);
      refuted += expected ? 0 : 1;
    }
  }
  EXPECT_GT(refuted, rounds / 4);
}

TEST(CheckWitnessTest, NoOperationTakesEffectTwiceOrAfterFailing) {
  History history;
  add_unanswered(history, "add", Value(1));
  add_read(history, 2);
  const std::unique_ptr<Spec> spec = make_spec(Model::Counter, Value());
  EXPECT_FALSE(lin::is_witness(history, {0, 1}, {0, 0, 1}, *spec));
  history.operations[1].result = Value(1);
  EXPECT_TRUE(lin::is_witness(history, {0, 1}, {0, 1}, *spec));
  EXPECT_FALSE(lin::is_witness(history, {1}, {0, 1}, *spec));
  history.operations[0].outcome = Outcome::Failed;
  history.operations[0].complete = history.events++;
  EXPECT_FALSE(lin::is_witness(history, {0, 1}, {0, 1}, *spec));
}

TEST(CheckWitnessTest, AGuessIsALinearizationAndDecidesMostSmallHistories) {
  testing::Draws draws(6);
  const int histories = test::sample(600, 3000, 50'000);
  int guessed = 0, searched = 0;
  for (int i = 0; i < histories; ++i) {
    const History history = small_history(Model::Register, 9, draws);
    const bool expected = testing::brute_force_linearizable(history, Model::Register, Value());
    const auto guess = lin::guess_order(lin::register_ops(history, whole(history), Value()), 1000);
    ASSERT_TRUE(!guess ||
                testing::is_linearization(history, Model::Register, Value(), guess->order))
        << testing::print(history);
    lin::Options options;
    options.initial = Value();
    const lin::Report report = lin::check(history, options);
    ASSERT_EQ(report.verdict == lin::Verdict::Linearizable, expected) << testing::print(history);
    ASSERT_EQ(std::string_view(report.objects.at(0).algorithm) != "search", guess.has_value());
    if (expected) ++(guess ? guessed : searched);
  }
  EXPECT_GT(guessed, histories / 2);
  EXPECT_GT(searched, 0);
}

TEST(CheckWitnessTest, AChainOfUnansweredRetriesExplainsARead) {
  constexpr int64_t kValues = 30;
  History history;
  for (int copy = 0; copy < 100; ++copy) {  // more than the search has room for
    for (int64_t from = 0; from < kValues; ++from)
      add_unanswered(history, "cas", Value::vector({Value(from), Value((from + 1) % kValues)}));
  }
  for (const int64_t value : {29, 3, 2, 17}) add_read(history, value);
  lin::Options options;
  options.initial = Value(0);
  EXPECT_EQ(lin::check(history, options).verdict, lin::Verdict::Linearizable);
  options.method = lin::Method::SearchOnly;
  EXPECT_EQ(lin::check(history, options).verdict, lin::Verdict::Unknown);
}

}  // namespace
}  // namespace ordain::check
