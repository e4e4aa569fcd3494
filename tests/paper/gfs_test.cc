// Ghemawat, Gobioff and Leung, "The Google File System", SOSP 2003, section 4.3: blocks whose
// copies are lost get new ones.
#include <gtest/gtest.h>

#include "tests/support/mapreduce_steps.h"

namespace ordain::mapreduce {
namespace {

constexpr NodeId n5{4};

// Six blocks over four workers, two copies each; n2 has those of 0, 3 and 4, and is lost.
MasterSteps with_one_lost(uint32_t clones) {
  Config config;
  config.clones = clones;
  MasterSteps master({"a", "b", "c", "d", "e", "f"}, 4, config);
  for (const NodeId worker : {n2, n3, n4, n5}) master.hear(worker);
  master.be_silent_but_for({n3, n4, n5});
  return master;
}

TEST(Gfs_4_3, ABlockIsReplicatedAgainWhenItsCopiesFallBelowTheGoal) {
  MasterSteps master = with_one_lost(1);
  const auto ordered = master.sent<CloneBlock>();
  ASSERT_EQ(ordered.size(), 1u);
  const auto& [keeper, order] = ordered[0];
  EXPECT_EQ(order.id, (BlockId{0, 0}));
  EXPECT_EQ(order.holders, std::vector<NodeId>{n3});  // it is not to ask whom nobody hears
  EXPECT_NE(keeper, n3);
  master.deliver(BlockCloned{order.id}, keeper);
  EXPECT_EQ(master.node().input[0].holders, (std::vector<NodeId>{n2, n3, keeper}));
  EXPECT_EQ(master.facts<CopyReplaced>().size(), 1u);
}

TEST(Gfs_4_3, TheMasterLimitsTheCloneOperationsOfTheClusterAndOfEachServer) {
  EXPECT_EQ(with_one_lost(2).sent<CloneBlock>().size(), 2u);
  const MasterSteps master = with_one_lost(100);
  std::set<NodeId> keepers;
  for (const auto& [keeper, order] : master.sent<CloneBlock>())
    EXPECT_TRUE(keepers.insert(keeper).second);
}

TEST(Gfs_4_3, ARunningMapTaskLearnsOfANewCopy) {
  MasterSteps master = with_one_lost(1);
  const auto [keeper, order] = master.sent<CloneBlock>().at(0);
  while (master.orders(n3).at(0).task != 0) master.finish(n3, master.orders(n3).at(0));
  master.deliver(BlockCloned{order.id}, keeper);
  EXPECT_EQ(master.orders(n3).at(0).block.holders.back(), keeper);
}

TEST(Gfs_4_3, WhoComesBackBringsItsCopies) {
  MasterSteps master = with_one_lost(2);
  master.hear(n2);
  master.fire(MasterTimer::ping);
  EXPECT_TRUE(master.sent<CloneBlock>().empty());
  EXPECT_TRUE(master.node().clones.empty());
}

TEST(Gfs_4_3, AWorkerKeepsACopyOfWhatAnotherOneHas) {
  NodeHarness<Worker> worker(job_over({"a", "b", "c", "d"}, 4), n2, 5);
  worker.start();
  const BlockId block{0, 1};  // which lies on n3 and n4
  worker.deliver(CloneBlock{block, {n4}}, n1);
  ASSERT_TRUE(worker.last_sent<ReadBlock>(n4).has_value());
  worker.deliver(BlockText{block, Bytes("b")}, n4);
  EXPECT_TRUE(worker.last_sent<BlockCloned>(n1).has_value());
  worker.crash_and_recover();
  EXPECT_EQ(worker.node().blocks.count(block), 1u);
  worker.deliver(CloneBlock{block, {n4}}, n1);  // the answer was lost
  EXPECT_TRUE(worker.last_sent<BlockCloned>(n1).has_value());
}

}  // namespace
}  // namespace ordain::mapreduce
