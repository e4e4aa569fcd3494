#include "sim/core/group_names.h"

#include <gtest/gtest.h>

namespace ordain {
namespace {

const Groups kOne(3);
const Groups kShards({{"shard1", 0, 3, 1, 4}, {"shard2", 4, 3, 2, 5}, {"caller", 9, 1, 0, 1}});

TEST(GroupNames, NumbersInsideAGroupAreNodesOfTheWorld) {
  EXPECT_EQ(GroupNames(kOne, 0).name(NodeId(1)), "n2");
  EXPECT_EQ(GroupNames(kOne, 0).name(NodeId(3)), "c1");
  const GroupNames shard(kShards, 1);
  EXPECT_EQ(shard.name(NodeId(0)), "shard2.n1");
  EXPECT_EQ(shard.name(NodeId(4)), "shard2.c2");
  const NodeId outsider = kShards[1].inside(NodeId(9));
  EXPECT_EQ(shard.name(outsider), "caller.n1");
}

TEST(GroupNames, ASentenceSpellsThem) {
  const std::string said =
      "n2 and n5 answer c1's request of k1 in term 3, as n1 has 3.n1 (in2, n0)";
  EXPECT_EQ(GroupNames(kShards, 1).sentence(said),
            "shard2.n2 and shard2.c2 answer shard2.c1's request of k1 in term 3, as shard2.n1 has "
            "3.n1 (in2, n0)");
  EXPECT_EQ(GroupNames(kOne, 0).sentence("n1, n3 and n4."), "n1, n3 and c1.");
  EXPECT_EQ(GroupNames(kOne, 0).sentence(""), "");
}

TEST(GroupNames, ServersMayCountFromZeroAndServicesHaveNames) {
  Group group{"", 0, 3, 2, 7};
  group.naming = {true, {"lin-kv", "seq-kv"}};
  const Groups groups({group});
  const std::vector<std::string> names{"n0", "n1", "n2", "c1", "c2", "lin-kv", "seq-kv"};
  for (uint32_t i = 0; i < names.size(); ++i) {
    EXPECT_EQ(groups.name(NodeId(i)), names[i]);
    EXPECT_EQ(groups.find(names[i]), NodeId(i));
  }
  for (const char* name : {"n3", "n00", "c0", "c3", "lww-kv"})
    EXPECT_FALSE(groups.find(name)) << name;
  EXPECT_EQ(GroupNames(groups, 0).sentence("n1 answers n0"), "n1 answers n0");
  EXPECT_FALSE(Groups(3).find("n0"));
}

}  // namespace
}  // namespace ordain
