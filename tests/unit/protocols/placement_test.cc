// The comparison of placements: what its node reports, and each of its properties with facts that
// must break it and facts that must not.
#include <gtest/gtest.h>

#include <algorithm>

#include "protocols/sharding/placement/properties.h"
#include "protocols/sharding/placement/server.h"
#include "protocols/sharding/placement/tell.h"
#include "tests/support/node_harness.h"

namespace ordain::placement {
namespace {

constexpr NodeId n1{0}, n2{1}, n3{2}, n4{3};

Config four_and_one_leaves() {
  Config config;
  config.servers = 4;
  config.keys = 1000;
  config.changes = {{{}, {}, {}, {n2}}};
  return config;
}

std::vector<Placed> placed(Config config) {
  NodeHarness<Server> server(std::move(config), n1, 4);
  server.start();
  server.fire(ServerTimer::change);
  return server.facts<Placed>();
}

TEST(Placement, EachMethodThatPromisesItMovesOnlyWhatMustMove) {
  const std::vector<Placed> methods = placed(four_and_one_leaves());
  ASSERT_EQ(methods.size(), 6u);
  for (const Placed& method : methods) {
    EXPECT_TRUE(!method.minimal || method.needless == 0) << enum_name(method.method);
    EXPECT_GT(method.moved, 100u);
    EXPECT_GE(method.steps, 100u);
  }
  EXPECT_GT(methods[5].needless, 300u);  // the remainder
  // n4 takes the number of n2, so its keys move, too: jump hash promises nothing then.
  EXPECT_FALSE(methods[2].minimal);
}

TEST(Placement, EachMethodIsALineOfTheStory) {
  const auto told = [](const Placed& placed) { return tell({Fact::of(placed), n1, {}, 0}); };
  EXPECT_EQ(told({Method::ring, 0, 0, true, 1104, 149}),
            "tries ring: max load 1104, 1.49 steps/lookup");
  EXPECT_EQ(told({Method::remainder, 9102, 8172, false, 957, 100}),
            "tries modulo hashing: 9102 moved (8172 needlessly), max load 957, 1.00 steps/lookup");
}

TEST(Placement, JumpHashPromisesItWhenTheLastServerGoes) {
  Config config = four_and_one_leaves();
  config.changes = {{{}, {}, {}, {n4}}};
  const std::vector<Placed> methods = placed(config);
  EXPECT_TRUE(methods[2].minimal);
  EXPECT_EQ(methods[2].needless, 0u);
}

TEST(Placement, GivenKeysArePlacedByTheirNames) {
  Config config;
  config.given = {"ada", "grace", "lamport"};
  EXPECT_EQ(requests(config), (std::vector<uint64_t>{position_of(std::string_view("ada")),
                                                     position_of(std::string_view("grace")),
                                                     position_of(std::string_view("lamport"))}));
  config.popularity = Popularity::zipf;
  EXPECT_EQ(requests(config).size(), 3u + 1u + 1u);
}

TEST(Placement, WithDetailsEachKeyIsToldWithTheServerThatItComesFrom) {
  Config config = four_and_one_leaves();
  config.details = true;
  config.keys = 100;
  NodeHarness<Server> server(config, n1, 4);
  server.start();
  EXPECT_EQ(server.facts<TokenPlaced>().size(), 4u * config.tokens);
  server.fire(ServerTimer::change);
  const auto keys = server.facts<KeyPlaced>();
  ASSERT_EQ(keys.size(), 100u);
  for (const KeyPlaced& key : keys) EXPECT_TRUE(key.from == key.to || key.from == n2);
}

template <class P>
struct Told {
  P property;
  Report report;
  template <class F>
  Told& fact(const F& what) {
    property.on_fact({Fact::of(what), n1, Time{}, 0}, report);
    return *this;
  }
  bool broken() const { return !report.violations().empty(); }
};

TEST(PlacementProperties, NeedlessMovesBreakOnlyAPromise) {
  Told<MinimalDisruption> told;
  EXPECT_FALSE(told.fact(Placed{Method::ring, 90, 0, true, 0, 0}).broken());
  EXPECT_FALSE(told.fact(Placed{Method::maglev, 90, 5, false, 0, 0}).broken());
  EXPECT_TRUE(told.fact(Placed{Method::ring, 90, 1, true, 0, 0}).broken());
}

TEST(PlacementProperties, BoundedLoadsAreHeldToTheirBoundOthersToWhatIsDemanded) {
  Told<Balanced> told{Balanced(Config{}), {}};
  told.fact(Requested{0, 10, 1000});
  EXPECT_FALSE(told.fact(Placed{Method::bounded, 0, 0, false, 125, 0}).broken());
  EXPECT_FALSE(told.fact(Placed{Method::ring, 0, 0, false, 200, 0}).broken());
  EXPECT_TRUE(Told(told).fact(Placed{Method::bounded, 0, 0, false, 126, 0}).broken());
  EXPECT_TRUE(Told(told).fact(Placed{Method::ring, 0, 0, false, 201, 0}).broken());
}

TEST(PlacementProperties, AServerWithoutATokenBreaksIt) {
  Told<EverybodyOwns> told;
  EXPECT_FALSE(told.fact(Joined{n3, 1}).broken());
  EXPECT_TRUE(told.fact(Joined{n3, 0}).broken());
}

TEST(PlacementProperties, ReplicasMustBeOnDistinctMembers) {
  Config config;
  config.replicas = 3;
  Told<DistinctHosts> ring{DistinctHosts(config), {}};
  for (const NodeId member : {n1, n2, n3}) ring.fact(Joined{member, 1});
  const auto breaks = [&](const std::vector<NodeId>& hosts) {
    Told<DistinctHosts> told = ring;
    for (size_t i = 0; i < hosts.size(); ++i)
      told.fact(ReplicaPlaced{0, hosts[i], i + 1, hosts.size()});
    return told.broken();
  };
  EXPECT_FALSE(breaks({n3, n1, n2}));
  EXPECT_TRUE(breaks({n3, n1, n3}));
  EXPECT_TRUE(breaks({n3, n1, n4}));
  EXPECT_TRUE(breaks({n3, n1}));
  ring.fact(Left{n2});
  EXPECT_FALSE(breaks({n3, n1}));
}

}  // namespace
}  // namespace ordain::placement
