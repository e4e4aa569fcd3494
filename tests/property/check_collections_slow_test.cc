// The special checks of stacks, sets and logs, and the orders that they give, against brute force.
#include <gtest/gtest.h>

#include "sim/check/lin/check.h"
#include "sim/check/lin/collections.h"
#include "tests/property/check_histories.h"
#include "tests/support/samples.h"

namespace ordain::check {
namespace {

// Makes half of the reads ask for one index.
void read_by_index(History& history, testing::Draws& draws) {
  for (Operation& op : history.operations) {
    if (op.f != "read" || draws.one_in(2)) continue;
    const auto index = static_cast<size_t>(draws.below(4));
    op.argument = static_cast<int64_t>(index);
    op.result = Value(index < op.result.items().size() ? op.result.items()[index] : Value());
  }
}

void compare_collections(Model model) {
  testing::Draws draws(static_cast<uint64_t>(model));
  const uint32_t runs = test::sample(1000, 10'000);
  uint32_t refuted = 0, searched = 0, ordered = 0;
  for (uint32_t i = 0; i < runs; ++i) {
    const uint32_t values = model == Model::Log ? i / 2 % 3 : 0;
    History history =
        testing::random_history({model, 6 + i % 5, 2 + i % 3, values, i % 2 * 4}, draws);
    if (model == Model::Log) read_by_index(history, draws);
    for (Operation& op : history.operations)
      if (op.f == "add") op.result = Value();  // a boolean would need the search
    for (uint32_t k = 0; k < i % 7 % 3; ++k) testing::mutate(history, draws);
    const bool holds = testing::brute_force_linearizable(history, model, Value());
    lin::Options options;
    options.model = model;
    const lin::Report report = lin::check(history, options);
    ASSERT_EQ(report.verdict, holds ? lin::Verdict::Linearizable : lin::Verdict::NotLinearizable)
        << testing::print(history);
    refuted += holds ? 0 : 1;
    searched += report.steps > 0 ? 1 : 0;
    if (model == Model::Log || !holds || report.steps > 0) continue;
    lin::Object whole;
    for (uint32_t k = 0; k < history.operations.size(); ++k) whole.operations.push_back(k);
    const auto order =
        (model == Model::Stack ? lin::order_unique_stack : lin::order_growing_set)(history, whole);
    ordered += order ? 1 : 0;
    ASSERT_TRUE(!order || testing::is_linearization(history, model, Value(), *order))
        << testing::print(history);
  }
  EXPECT_GT(refuted, runs / 10);
  EXPECT_LT(refuted, runs * 9 / 10);
  EXPECT_TRUE(model == Model::Log || (searched < runs / 10 && ordered > runs / 4))
      << searched << " " << ordered;
}

TEST(CheckCollections, StacksAgreeWithBruteForce) { compare_collections(Model::Stack); }
TEST(CheckCollections, GrowingSetsAgreeWithBruteForce) { compare_collections(Model::Set); }
TEST(CheckCollections, LogsAgreeWithBruteForce) { compare_collections(Model::Log); }

}  // namespace
}  // namespace ordain::check
