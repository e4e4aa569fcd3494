// Each property of resilient datasets: facts that must break it, and facts that must not.
#include "protocols/rdd/properties.h"

#include <gtest/gtest.h>

#include "tests/support/rdd_steps.h"

namespace ordain::rdd {
namespace {

// Stage 0 shuffles two partitions into one, stage 1 answers.
Config counting() {
  Config out;
  out.partitions = 1;
  out.within = seconds(5);
  out = program_over({"text().flat_map(words).distinct().count()"}, {"a b", "b"}, 3, out);
  out.expected = std::make_shared<const Reference>(run_serially(*out.plan));
  return out;
}

template <class P>
struct Told {
  P property;
  Report report;

  template <class F>
  Told& fact(const F& what, Time time = {}) {
    property.on_fact({Fact::of(what), n1, time, 0}, report);
    return *this;
  }
  std::string reason() const {
    return report.violations().empty() ? "" : report.violations()[0].reason;
  }
};
template <class P>
Told<P> told() {
  if constexpr (std::is_constructible_v<P, const Config&>) {
    return {P(counting()), {}};
  } else {
    return {P(), {}};
  }
}

JobEnded ended(const std::string& result) {
  Elements all;
  all.emit(result);
  const Outline outline = outline_of(all.take());
  return {0, ActionKind::count, outline.hash, outline.content, outline.elements, outline.number};
}

TEST(RddProperties, AResultThatSerialEvaluationDoesNotGiveBreaksIt) {
  auto all = told<ResultEqualsSerial>();
  EXPECT_EQ(all.fact(ended("2")).reason(), "");
  EXPECT_EQ(all.fact(ended("3")).reason(), "\"count\" gives 3, but serial evaluation gives 2");
}

TEST(RddProperties, MakingAgainWhatIsThereBreaksItWhatIsLostDoesNot) {
  auto all = told<OnlyLostMadeAgain>();
  all.fact(TaskStarted{0, 1, n2}).fact(TaskStarted{0, 1, n3, Reason::speculative});
  all.fact(TaskEnded{0, 1, n2}).fact(ExecutorLost{n2}).fact(TaskStarted{0, 1, n3});
  EXPECT_EQ(all.fact(TaskEnded{0, 1, n3}).reason(), "");
  EXPECT_EQ(all.fact(TaskStarted{0, 1, n2}).reason(),
            "n2 recomputes partition 1 of stage 0, which was not lost");
  auto stage = told<OnlyLostMadeAgain>();
  stage.fact(TaskEnded{0, 1, n2}).fact(TaskEnded{0, 2, n3}).fact(ExecutorLost{n3});
  EXPECT_TRUE(stage.fact(TaskStarted{0, 1, n2}).reason().ends_with("only partition 2 was lost"));
}

TEST(RddProperties, ALossFollowsFromWhereTheOutputWasAndNotFromTheDriversReport) {
  const auto recompute_after = [](auto all, const auto& fact) {
    all.fact(TaskStarted{0, 1, n2}).fact(TaskEnded{0, 1, n2}).fact(fact);
    return all.fact(TaskStarted{0, 1, n3}).fact(TaskEnded{0, 1, n3}).reason();
  };
  EXPECT_EQ(recompute_after(told<OnlyLostMadeAgain>(), ExclusionChanged{n2, true}), "");
  EXPECT_EQ(recompute_after(told<OnlyLostMadeAgain>(), FetchFailed{1, 0, n3, n2}), "");
  EXPECT_NE(recompute_after(told<OnlyLostMadeAgain>(), OutputLost{0, 1, n2}), "");
  EXPECT_EQ(recompute_after(told<OneCommitAPartition>(), ExecutorLost{n2}), "");
  EXPECT_NE(recompute_after(told<OneCommitAPartition>(), ExecutorLost{n4}), "");
}

TEST(RddProperties, ACheckpointIsLostOnlyIfAnExecutorWithACopyHasFailed) {
  const Config config = program_over({"a = text().checkpoint()", "a.count()"}, {"a"}, 3, Config{});
  const auto& actions = config.plan->actions;
  const auto action = std::ranges::find(actions, ActionKind::checkpoint, &Action::kind);
  ASSERT_NE(action, actions.end());
  const uint32_t stage = action->stage;
  const auto recompute_after_losing = [&](auto all, NodeId executor) {
    all.fact(PartitionKept{config.plan->stages[stage].dataset, 0, 1, true, 1});  // on n1
    all.fact(TaskStarted{stage, 0, n2}).fact(TaskEnded{stage, 0, n2});
    all.fact(ExecutorLost{executor}).fact(OutputLost{stage, 0, n2});
    return all.fact(TaskStarted{stage, 0, n3}).fact(TaskEnded{stage, 0, n3}).reason();
  };
  for (const NodeId lost : {n1, n4}) {
    const Told<OnlyLostMadeAgain> starts{OnlyLostMadeAgain(config), {}};
    const Told<OneCommitAPartition> commits{OneCommitAPartition(config), {}};
    EXPECT_EQ(recompute_after_losing(starts, lost).empty(), lost == n1);
    EXPECT_EQ(recompute_after_losing(commits, lost).empty(), lost == n1);
  }
}

TEST(RddProperties, CommittingADeletedFileBreaksItUnlessItWasWrittenAgain) {
  for (const bool rewrites : {false, true}) {
    auto all = told<OneCommitAPartition>();
    all.fact(TaskStarted{1, 0, n1}).fact(FileDeleted{1, 0, 7});
    if (rewrites) all.fact(FileWritten{1, 0, 7});
    EXPECT_EQ(all.fact(TaskEnded{1, 0, n1, 0, 7}).reason().empty(), rewrites);
  }
}

TEST(RddProperties, ASecondOutputBreaksItAndSoDoesOneThatWasGivenUp) {
  auto twice = told<OneCommitAPartition>();
  twice.fact(TaskStarted{0, 1, n2}).fact(TaskStarted{0, 1, n3}).fact(TaskEnded{0, 1, n2});
  EXPECT_EQ(twice.reason(), "");
  EXPECT_NE(twice.fact(TaskEnded{0, 1, n3}).reason(), "");
  auto late = told<OneCommitAPartition>();
  late.fact(TaskStarted{0, 1, n2}).fact(TaskGivenUp{0, 1, n2}).fact(TaskEnded{0, 1, n2});
  EXPECT_EQ(late.reason(),
            "partition 1 of stage 0 was committed by n2, whose attempt had been abandoned");
}

TEST(RddProperties, DeletingTheFileThatCountsBreaksItOthersMayGo) {
  auto all = told<OneCommitAPartition>();
  all.fact(TaskStarted{1, 0, n2}).fact(TaskEnded{1, 0, n2, 0, 7}).fact(FileDeleted{1, 0, 6});
  EXPECT_EQ(all.reason(), "");
  EXPECT_NE(all.fact(FileDeleted{1, 0, 7}).reason(), "");
}

TEST(RddProperties, ForgettingLineageBreaksItBeforeAllIsWrittenDown) {
  auto all = told<Recoverable>();  // the lines of two files, each a partition
  all.fact(PartitionKept{0, 0, 3, true, 5}).fact(PartitionKept{0, 1, 1, false, 6});
  EXPECT_EQ(all.reason(), "");
  EXPECT_EQ(all.fact(LineageCut{0}).reason(),
            "the lineage is truncated before partition 1 of dataset 0 is checkpointed");
}

TEST(RddProperties, WhatTheDriverHasIsNotLostWithTheExecutor) {
  auto all = told<OneCommitAPartition>();
  all.fact(TaskStarted{1, 0, n2}).fact(TaskEnded{1, 0, n2}).fact(OutputLost{1, 0, n2});
  all.fact(TaskStarted{1, 0, n3}).fact(TaskEnded{1, 0, n3});
  EXPECT_NE(all.reason(), "");
}

TEST(RddProperties, StartingBeforeAllIsThereBreaksIt) {
  auto all = told<ShuffleComplete>();
  all.fact(TaskEnded{0, 0, n2}).fact(TaskEnded{0, 1, n3}).fact(TaskStarted{1, 0, n2});
  EXPECT_EQ(all.reason(), "");
  all.fact(ExecutorLost{n3, 1}).fact(TaskStarted{1, 0, n2});
  EXPECT_EQ(all.reason(),
            "partition 0 of stage 1 starts although partition 1 of stage 0 is missing");
}

TEST(RddProperties, OtherElementsTheSecondTimeBreakIt) {
  auto all = told<LineageDeterminism>();
  EXPECT_EQ(all.fact(TaskEnded{0, 0, n2, 7}).fact(TaskEnded{0, 0, n3, 7}).reason(), "");
  EXPECT_NE(all.fact(TaskEnded{0, 0, n2, 8}).reason(), "");
}

TEST(RddProperties, AccumulatorsCountEachPartitionOnce) {
  const uint64_t right = hash_of(Counts{{"words", 3}});
  EXPECT_EQ(told<AccumulatorsExact>().fact(ProgramEnded{right}).reason(), "");
  EXPECT_NE(told<AccumulatorsExact>().fact(ProgramEnded{hash_of(Counts{{"words", 4}})}).reason(),
            "");
}

TEST(RddProperties, AProgramThatTakesTooLongBreaksIt) {
  EXPECT_EQ(told<EndsInTime>().fact(ProgramEnded{}, Time{} + seconds(5)).reason(), "");
  EXPECT_EQ(told<EndsInTime>().fact(ProgramEnded{}, Time{} + seconds(6)).reason(),
            "the program took 6.000s; the limit is 5s");
}

TEST(RddProperties, AProgramEndsWithItsLastResult) {
  auto all = told<ProgramEnds>();
  EXPECT_EQ(all.fact(ProgramStarted{1, 1}).property.pending(),
            "the program's results; 0 of 1 actions have finished");
  EXPECT_EQ(all.fact(ended("2")).fact(ProgramEnded{}).property.pending(), "");
  EXPECT_TRUE(all.property.core_suffices({n1, n2, n3}));
  EXPECT_FALSE(all.property.core_suffices({n2, n3}));
  EXPECT_FALSE(all.property.core_suffices({n1, n4}));  // nobody there has the first block
}

TEST(RddProperties, RelyingOnAStoppedExecutorIsTheDriversFaultOnlyIfItCountsItAsLost) {
  for (const bool known : {false, true}) {
    auto all = told<ProgramEnds>();
    all.property.on_fact({Fact::of(FileWritten{1, 0, 7}), n4, {}, 0}, all.report);
    all.property.on_heal({n1, n2, n3});
    if (known) all.fact(ExecutorLost{n4});
    EXPECT_EQ(all.fact(TaskEnded{1, 0, n4, 0, 7}).property.reached(), !known);
  }
}

TEST(RddProperties, TooMuchDataLeavesTheRunUndecided) {
  EXPECT_NE(told<ProgramEnds>().fact(DataLimitExceeded{0}).report.undecided(), "");
}

}  // namespace
}  // namespace ordain::rdd
