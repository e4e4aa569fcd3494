// Zaharia et al., "Resilient Distributed Datasets: A Fault-Tolerant Abstraction for In-Memory
// Cluster Computing", 2012.
#include <gtest/gtest.h>

#include "protocols/rdd/executor.h"
#include "protocols/rdd/store.h"
#include "tests/support/rdd_steps.h"

namespace ordain::rdd {
namespace {

using Lines = std::vector<std::string>;

const Lines kCount{"text().flat_map(words).map(one).reduce_by_key(sum).collect()"};

Config settings(uint32_t partitions, uint32_t slots = 1) {
  Config out;
  out.partitions = partitions;
  out.slots = slots;
  out.locality_wait = {};
  return out;
}

Program program_of(const Lines& lines) { return *program_over(lines, {"a", "b"}, 2).plan; }

std::vector<Operation> operations_of(const Program& program, uint32_t dataset) {
  std::vector<Operation> out;
  for (uint32_t at = dataset;; at = program.datasets[at].parents[0].dataset) {
    out.push_back(program.datasets[at].operation);
    if (program.datasets[at].parents.empty() || program.datasets[at].parents[0].wide()) return out;
  }
}

TEST(Rdd_2_1, OnlyTheLostPartitionsAreRecomputed) {
  DriverSteps driver(kCount, {"a", "b", "c"}, 2, settings(1));
  driver.hear(n2);
  driver.hear(n3);
  driver.finish(n3, driver.orders(n3).at(0));
  driver.finish(n2, driver.orders(n2).at(0));
  const TaskTable& stage = driver.node().stages[0];
  ASSERT_EQ(stage.completed, 2u);
  const auto made_by_n3 = std::find_if(stage.tasks.begin(), stage.tasks.end(),
                                       [](const auto& task) { return task.worker == n3; });
  ASSERT_NE(made_by_n3, stage.tasks.end());
  const auto lost = static_cast<uint32_t>(made_by_n3 - stage.tasks.begin());
  driver.be_silent_but_for({n2});
  const std::vector<OutputLost> facts = driver.facts<OutputLost>();
  ASSERT_EQ(facts.size(), 1u);
  EXPECT_EQ(facts[0].partition, lost);
  EXPECT_EQ(driver.node().stages[0].completed, 1u);
}

TEST(Rdd_2_4, SlowNodesAreMitigatedByRunningBackupCopiesOfTasks) {
  DriverSteps driver({"text().count()"}, {"a", "b", "c", "d"}, 2, settings(1));
  driver.hear(n2);
  driver.hear(n3);
  const TaskOrder slow = driver.orders(n3).at(0);
  driver.advance(milliseconds(50));
  driver.finish_stage(n2, slow.stage);
  driver.advance(milliseconds(200));
  driver.hear(n2);
  driver.fire(DriverTimer::ping);
  ASSERT_EQ(driver.orders(n2).size(), 1u);
  const TaskOrder copy = driver.orders(n2)[0];
  EXPECT_EQ(copy.partition, slow.partition);
  EXPECT_NE(copy.attempt, slow.attempt);
  driver.finish(n2, copy);
  EXPECT_TRUE(driver.orders(n3).empty());
  EXPECT_EQ(driver.facts<JobEnded>().size(), 1u);
}

TEST(Rdd_4, MapAndFilterAreNarrowAndGroupByKeyIsWide) {
  const Program program =
      program_of({"text().map(pair).filter(contains a).group_by_key().count()"});
  const Dataset& grouped = program.datasets.back();
  EXPECT_TRUE(grouped.parents[0].wide());
  EXPECT_EQ(operations_of(program, grouped.parents[0].dataset),
            (std::vector<Operation>{Operation::filter, Operation::map, Operation::text}));
}

TEST(Rdd_4, JoinsWithCoPartitionedInputsAreNarrow) {
  const Program program = program_of({"a = text().map(pair).group_by_key()",
                                      "ranks = a.map_values(rank_one)", "a.join(ranks).count()"});
  for (const Dependency& parent : program.datasets.back().parents) EXPECT_FALSE(parent.wide());
}

TEST(Rdd_5_1, AStageContainsAsManyPipelinedTransformationsAsPossible) {
  const Program program = program_of(kCount);
  ASSERT_EQ(program.stages.size(), 2u);
  EXPECT_TRUE(program.stages[0].shuffles());
  EXPECT_EQ(program.stages[1].action, 0u);
  EXPECT_EQ(operations_of(program, program.stages[0].dataset).size(), 3u);
}

TEST(Rdd_5_1, TasksWaitUntilTheStageBeforeIsComplete) {
  DriverSteps driver(kCount, {"a", "b"}, 2, settings(2, 4));
  driver.hear(n2);
  const std::vector<TaskOrder> first = driver.orders(n2);
  ASSERT_EQ(first.size(), 2u);
  driver.finish(n2, first[0]);
  EXPECT_EQ(driver.orders(n2).size(), 1u);
  driver.finish(n2, first[1]);
  ASSERT_EQ(driver.orders(n2).size(), 2u);
  EXPECT_EQ(driver.orders(n2)[0].stage, 1u);
}

TEST(Rdd_5_1, IfAStagesParentsAreLostTasksAreResubmittedForTheMissingPartitions) {
  DriverSteps driver(kCount, {"a", "b"}, 2, settings(1));
  driver.hear(n2);
  driver.finish_stage(n2, 0);
  const TaskOrder reads = driver.orders(n2).at(0);
  ASSERT_EQ(reads.stage, 1u);
  TaskResult failed = DriverSteps::result_of(reads);
  failed.failed = Missing{{BlockKind::piece, 0, 1, 0}, n2};
  driver.hear(n2, {failed});
  EXPECT_EQ(driver.facts<FetchFailed>().size(), 1u);
  ASSERT_EQ(driver.orders(n2).size(), 1u);
  EXPECT_EQ(driver.orders(n2)[0].stage, 0u);
  EXPECT_EQ(driver.orders(n2)[0].partition, 1u);
  EXPECT_EQ(driver.finish_stage(n2, 0), 1u);
  EXPECT_EQ(driver.orders(n2).at(0).stage, 1u);
}

TEST(Rdd_5_1, ATaskGoesToTheNodeThatHasItsPartitionInMemory) {
  Config config = settings(1);
  config.locality_wait = seconds(3);
  DriverSteps driver({"lines = text().persist()", "lines.count()", "lines.count()"}, {"a"}, 3,
                     config);
  driver.hear(n2);
  const TaskOrder first = driver.orders(n2).at(0);
  driver.finish(n2, first, {{{BlockKind::kept, 0, 0, 0}, first.attempt}});
  EXPECT_EQ(driver.orders(n2).size(), 1u);  // the second count, where the lines are
  EXPECT_TRUE(driver.facts<TaskStarted>().back().local);
}

TEST(Rdd_5_1, ATaskWaitsForSuchANodeOnlyForAWhile) {
  Config config = settings(1);
  config.replicas = 1;
  config.locality_wait = milliseconds(300);
  DriverSteps driver({"text().count()"}, {"a"}, 2, config);
  driver.hear(n3);  // n2 has the block
  EXPECT_TRUE(driver.orders(n3).empty());
  driver.advance(milliseconds(301));
  driver.hear(n3);
  driver.fire(DriverTimer::ping);
  EXPECT_EQ(driver.orders(n3).size(), 1u);
}

TEST(Rdd_5_3, TheLeastRecentlyUsedDatasetIsEvictedAndNoneEvictsItself) {
  Store store(10);
  const auto entry = [](uint32_t dataset, uint32_t partition) {
    return Entry{
        {{BlockKind::kept, dataset, partition, 0}, Bytes("12345"), {}}, 1, 0, false, false};
  };
  store.put(entry(1, 0));
  store.put(entry(2, 0));
  store.use({BlockKind::kept, 1, 0, 0});
  EXPECT_FALSE(store.has_room_for(5));
  ASSERT_NE(store.oldest(3), nullptr);
  EXPECT_EQ(store.oldest(3)->block.id.of, 2u);
  EXPECT_EQ(store.oldest(2)->block.id.of, 1u);
  store.entries.erase({BlockKind::kept, 1, 0, 0});
  EXPECT_EQ(store.oldest(2), nullptr);
}

TEST(Rdd_5_4, APersistentPartitionIsReadInsteadOfWhatItWasMadeFrom) {
  const Program program =
      program_of({"words = text().flat_map(words).distinct().persist()", "words.count()"});
  const uint32_t stage = program.actions[0].stage;
  EXPECT_EQ(needs_of(program, stage, 0, [](const PartitionId&) { return false; }).shuffled.size(),
            1u);
  const Needs kept = needs_of(program, stage, 0, [](const PartitionId&) { return true; });
  EXPECT_TRUE(kept.shuffled.empty());
  EXPECT_EQ(kept.blocks.size(), 1u);
}

TEST(Rdd_5_4, ACheckpointTruncatesLineageAndIsWaitedForInsteadOfMadeAgain) {
  DriverSteps driver({"words = text().flat_map(words).distinct().checkpoint()", "words.count()"},
                     {"a"}, 2, settings(1));
  driver.hear(n2);
  driver.finish_stage(n2, 0);
  const TaskOrder writes = driver.orders(n2).at(0);
  const std::vector<KeptBlock> written{{{BlockKind::kept, 2, 0, 0}, writes.attempt}};
  driver.finish(n2, writes, written);
  ASSERT_EQ(driver.facts<LineageCut>().size(), 1u);
  EXPECT_EQ(driver.facts<LineageCut>()[0].dataset, 2u);
  ASSERT_EQ(driver.orders(n2).size(), 1u);  // the count
  driver.be_silent_but_for({n3});           // n2 is lost, and with it all that was shuffled
  EXPECT_TRUE(driver.orders(n3).empty());
  driver.hear(n2, {}, written, 2);  // it restarts, and its disk has the words
  EXPECT_EQ(driver.orders(n2).size(), 1u);
}

TEST(Rdd_5_4, ALateCopyOfACheckpointDoesNotReplaceANewerOne) {
  NodeHarness<Executor> executor(program_over({"text().checkpoint().count()"}, {"a"}, 2), n2, 3);
  executor.start();
  const BlockId id{BlockKind::kept, 0, 0, 0};
  executor.deliver(StoreBlock{{id, Bytes("new"), {}}, 9}, n3);
  executor.deliver(StoreBlock{{id, Bytes("old"), {}}, 4}, n3);
  EXPECT_EQ(executor.node().store.find(id)->attempt, 9u);
}

TEST(Rdd_5_4, CopiesOfACheckpointGoToAvailableExecutors) {
  NodeHarness<Executor> executor(program_over({"text().checkpoint().count()"}, {"a"}, 3), n2, 4);
  executor.start();
  Directory directory;
  directory.version = 1;
  directory.unavailable = {n3};
  executor.deliver(TaskOrders{2, false, {{5, 0, 0, 0, 0, 0, 1}}, {}, Payload::make(directory)}, n1);
  executor.deliver(FetchedBlocks{5, {{{BlockKind::input, 0, 0, 0}, Bytes("a"), {}}}, {}}, n2);
  executor.fire(ExecutorTimer::work, 5);
  EXPECT_FALSE(executor.last_sent<StoreBlock>(n3).has_value());
  EXPECT_TRUE(executor.last_sent<StoreBlock>(n4).has_value());
}

// Hadoop's output committers, as Spark uses them; not in the paper.
TEST(RddFiles, OfAllThatWasWrittenForAPartitionOneIsItsFileAndTheOthersMayGo) {
  DriverSteps driver({"text().save(lines)"}, {"a"}, 3, settings(1));
  driver.hear(n2);
  const TaskOrder lost = driver.orders(n2).at(0);
  const auto file_of = [](const TaskOrder& order) {
    return KeptBlock{{BlockKind::file, order.stage, order.partition, order.attempt}, order.attempt};
  };
  driver.be_silent_but_for({n3});
  const TaskOrder again = driver.orders(n3).at(0);
  TaskResult result = DriverSteps::result_of(again);
  result.file = file_of(again).id;
  driver.hear(n3, {result}, {file_of(again)});
  EXPECT_EQ(driver.facts<TaskEnded>().size(), 1u);
  driver.hear(n2, {DriverSteps::result_of(lost)}, {file_of(lost)});
  EXPECT_TRUE(driver.facts<TaskEnded>().empty());
  driver.fire(DriverTimer::ping);
  const auto unwanted = [&](NodeId executor) {
    return driver.last_sent<TaskOrders>(executor)->unwanted;
  };
  EXPECT_EQ(unwanted(n2), std::vector<BlockId>{file_of(lost).id});
  EXPECT_TRUE(unwanted(n3).empty());
}

}  // namespace
}  // namespace ordain::rdd
