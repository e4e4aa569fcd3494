// The checkers for queues of distinct elements: against the general search, and at length.
#include <gtest/gtest.h>

#include <algorithm>

#include "sim/check/lin/check.h"
#include "sim/check/lin/explain.h"
#include "sim/check/lin/online.h"
#include "tests/property/check_histories.h"
#include "tests/support/samples.h"

namespace ordain::check {
namespace {

constexpr uint32_t kNoObjection = Operation::kNever;

History queue_history(uint32_t operations, uint32_t clients, uint32_t crash_one_in,
                      testing::Draws& draws) {
  return testing::random_history({Model::Queue, operations, clients, 0, crash_one_in}, draws);
}

// Passes the events to a QueueMonitor or an OnlineChecker until `after` returns false,
// and returns that event's position. The end of an indeterminate operation is reported at once,
// much later or never.
template <class Checker>
uint32_t feed_queue(const History& history, Checker& checker, auto invoke, auto after) {
  std::vector<std::pair<uint32_t, uint32_t>> events;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    events.emplace_back(2 * op.invoke, i);
    if (op.complete != Operation::kNever) events.emplace_back(2 * op.complete + 1, i);
    if (op.complete == Operation::kNever && i != 3)
      events.emplace_back(2 * (op.invoke + i % 2 * 9) + 1, i);
  }
  std::sort(events.begin(), events.end());
  for (const auto& [time, i] : events) {
    const Operation& op = history.operations[i];
    if (time % 2 == 0) {
      invoke(i, op);
    } else if (op.outcome == Outcome::Ok) {
      checker.complete(i, op.result);
    } else {
      op.outcome == Outcome::Failed ? checker.fail(i) : checker.indeterminate(i);
    }
    if (!after()) return time / 2;
  }
  return kNoObjection;
}

uint32_t first_objection(const History& history, lin::OnlineChecker& checker) {
  return feed_queue(
      history, checker,
      [&](uint32_t i, const Operation& op) {
        checker.invoke(i, op.process, op.f, {}, op.argument);
      },
      [&] { return checker.ok(); });
}

uint32_t first_objection(const History& history, uint64_t steps_before_monitor) {
  lin::OnlineChecker checker({.model = Model::Queue, .steps_before_monitor = steps_before_monitor});
  const uint32_t position = first_objection(history, checker);
  EXPECT_FALSE(checker.gave_up());
  return position;
}

lin::Options queue_options(lin::Method method) {
  lin::Options options;
  options.model = Model::Queue;
  options.method = method;
  return options;
}

// Makes one dequeue return nothing or another element, or makes one operation fail.
void disturb_queue(History& history, testing::Draws& draws) {
  std::vector<Operation>& all = history.operations;
  Operation& op = all[draws.below(all.size())];
  if (op.outcome != Outcome::Ok) return;
  if (draws.one_in(6)) op.outcome = Outcome::Failed;
  if (op.f == "dequeue") op.result = all[draws.below(all.size())].argument;
}

void expect_valid_explanation(const History& history, const lin::Report& report, uint32_t failing) {
  const lin::Explanation why = lin::explain(history, queue_options(lin::Method::Automatic), report);
  ASSERT_EQ(why.events, failing + 1);
  std::vector<uint32_t> order;
  order.reserve(why.placed.size());
  for (const lin::Placed& placed : why.placed) order.push_back(placed.operation);
  ASSERT_TRUE(testing::is_linearization(history.prefix(failing), Model::Queue, Value(), order));
}

TEST(UniqueQueue, MonitorAndSortingAgreeWithTheSearch) {
  testing::Draws draws(5);
  int refuted = 0;
  const uint32_t histories = test::sample(300, 1500);
  for (uint32_t i = 0; i < histories; ++i) {
    History history = queue_history(12, 2 + i % 3, i % 2 * 6, draws);
    for (uint32_t changes = 1 + i % 5; changes > 0; --changes) disturb_queue(history, draws);
    const lin::Report report = lin::check(history, queue_options(lin::Method::Automatic));
    ASSERT_EQ(report.steps, 0U);
    ASSERT_EQ(report.verdict, lin::check(history, queue_options(lin::Method::SearchOnly)).verdict)
        << testing::print(history);
    const uint32_t failing = first_objection(history, 0);
    ASSERT_EQ(failing != kNoObjection, report.verdict == lin::Verdict::NotLinearizable)
        << testing::print(history);
    if (failing == kNoObjection) continue;
    ++refuted;
    const auto failed = [](const Operation& op) { return op.outcome == Outcome::Failed; };
    if (std::any_of(history.operations.begin(), history.operations.end(), failed)) continue;
    const History before = history.prefix(failing);
    ASSERT_EQ(lin::check(before, queue_options(lin::Method::SearchOnly)).verdict,
              lin::Verdict::Linearizable);
    ASSERT_NO_FATAL_FAILURE(expect_valid_explanation(history, report, failing))
        << testing::print(history);
  }
  EXPECT_GT(refuted, static_cast<int>(histories / 5));
  EXPECT_LT(refuted, static_cast<int>(histories * 4 / 5));
}

TEST(UniqueQueue, MonitorAndSortingAgreeOnLongerHistories) {
  testing::Draws draws(6);
  for (uint32_t i = 0; i < 300; ++i) {
    History history = queue_history(100, 2 + i % 8, i % 3 * 10, draws);
    Operation& op = history.operations[draws.below(history.operations.size())];
    if (op.f == "dequeue") op.result = Value();
    const lin::Report report = lin::check(history, queue_options(lin::Method::Automatic));
    const uint32_t failing = first_objection(history, i % 2 * 50);
    ASSERT_EQ(failing != kNoObjection, report.verdict == lin::Verdict::NotLinearizable);
    if (failing == kNoObjection) continue;
    ASSERT_NO_FATAL_FAILURE(expect_valid_explanation(history, report, failing));
  }
}

TEST(UniqueQueue, TheWorkForAResponseDoesNotGrowWithTheHistory) {
  testing::Draws draws(7);
  const uint32_t clients = 10;
  const History history = queue_history(10'000, clients, 50, draws);
  ASSERT_EQ(history.operations.size(), 10'000U);
  lin::QueueMonitor monitor;
  const auto invoke = [&](uint32_t i, const Operation& op) {
    monitor.invoke(i, {op.f, {}, op.argument});
  };
  EXPECT_EQ(
      feed_queue(history, monitor, invoke, [&] { return monitor.obligations() <= 2 * clients; }),
      kNoObjection);
  lin::OnlineChecker checker({.model = Model::Queue});
  EXPECT_EQ(first_objection(history, checker), kNoObjection);
  EXPECT_FALSE(checker.gave_up());
  EXPECT_EQ(checker.configurations(), 0U);
}

TEST(UniqueQueue, ARepeatedElementLeavesTheQueueToTheCheckAtTheEnd) {
  lin::OnlineChecker checker({.model = Model::Queue, .steps_before_monitor = 0});
  for (uint64_t id = 1; id <= 2; ++id) {
    EXPECT_FALSE(checker.gave_up());
    checker.invoke(id, 1, "enqueue", {}, 7);
    EXPECT_TRUE(checker.complete(id, 7));
  }
  EXPECT_TRUE(checker.gave_up());
}

}  // namespace
}  // namespace ordain::check
