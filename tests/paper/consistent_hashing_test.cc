// What the papers on consistent hashing promise, method by method, over keys enough to tell.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "protocols/sharding/placement/bounded_loads.h"
#include "protocols/sharding/placement/jump_hash.h"
#include "protocols/sharding/placement/maglev.h"
#include "protocols/sharding/placement/rendezvous.h"

namespace ordain::placement {
namespace {

constexpr uint64_t kKeys = 20'000;

Ring ring_of(uint32_t nodes, uint32_t tokens = 100, uint32_t without = ~uint32_t{0}) {
  std::vector<RingMember> members;
  for (uint32_t node = 0; node < nodes; ++node) {
    if (node != without) members.push_back({node, node, tokens});
  }
  return Ring(members);
}
std::vector<uint32_t> up_to(uint32_t nodes) {
  std::vector<uint32_t> out(nodes);
  for (uint32_t node = 0; node < nodes; ++node) out[node] = node;
  return out;
}

template <class Find>
std::vector<uint32_t> place(Find find) {
  std::vector<uint32_t> out;
  for (uint64_t key = 0; key < kKeys; ++key) out.push_back(find(position_of(key)).node);
  return out;
}

// Keys that changed hands between nodes other than this one, and those that it took or gave.
struct Moved {
  uint64_t between_others = 0;
  uint64_t with_it = 0;
};
Moved moved(const std::vector<uint32_t>& before, const std::vector<uint32_t>& after,
            uint32_t node) {
  Moved out;
  for (size_t i = 0; i < before.size(); ++i) {
    if (before[i] == after[i]) continue;
    ++(before[i] == node || after[i] == node ? out.with_it : out.between_others);
  }
  return out;
}

// The largest share of one node, in percent of the mean.
uint64_t fullest(const std::vector<uint32_t>& placed) {
  std::map<uint32_t, uint64_t> loads;
  for (const uint32_t node : placed) ++loads[node];
  uint64_t most = 0;
  for (const auto& [node, load] : loads) most = std::max(most, load);
  return most * loads.size() * 100 / placed.size();
}

// Monotonicity, when buckets are added: items only move to new buckets, never between old ones.
TEST(Karger_1997, ANodeThatJoinsTakesItsShareAndNothingElseMoves) {
  const Ring ten = ring_of(10), eleven = ring_of(11);
  const auto before = place([&](uint64_t position) { return ten.find(position); });
  const auto after = place([&](uint64_t position) { return eleven.find(position); });
  const Moved by_joining = moved(before, after, 10);
  EXPECT_EQ(by_joining.between_others, 0u);
  EXPECT_GT(by_joining.with_it, kKeys / 22);
  EXPECT_LT(by_joining.with_it, kKeys / 6);
}

TEST(Karger_1997, ANodeThatLeavesGivesItsKeysAndNothingElseMoves) {
  const Ring all = ring_of(10), without = ring_of(10, 100, 3);
  const auto before = place([&](uint64_t position) { return all.find(position); });
  const auto after = place([&](uint64_t position) { return without.find(position); });
  EXPECT_EQ(moved(before, after, 3).between_others, 0u);
  EXPECT_EQ(std::count(after.begin(), after.end(), 3u), 0);
}

TEST(Karger_1997, ManyTokensMakeFairShares) {
  const Ring many = ring_of(10), one = ring_of(10, 1);
  EXPECT_LT(fullest(place([&](uint64_t position) { return many.find(position); })), 150u);
  EXPECT_GT(fullest(place([&](uint64_t position) { return one.find(position); })), 200u);
}

TEST(Karger_1997, AKeyBelongsToTheNextTokenClockwise) {
  const Ring ring = ring_of(5, 8);
  for (uint64_t key = 0; key < 1000; ++key) {
    const uint64_t position = position_of(key);
    size_t next = 0;
    while (next < ring.size() && ring.position(next) < position) ++next;
    EXPECT_EQ(ring.successor(position), next % ring.size());
    EXPECT_EQ(ring.find(position).node, ring.node(next % ring.size()));
  }
  EXPECT_EQ(ring.successor(ring.position(7)), 7u);
  EXPECT_EQ(ring.successor(~uint64_t{0}), 0u);
}

// No key moves unless it must. The expected values are published in the tests of Guava's
// Hashing.consistentHash, and every implementation shares them.
TEST(LampingAndVeach_2014, JumpHashHasItsPublishedValues) {
  constexpr uint32_t kOfAHundred[] = {0,  55, 62, 8,  45, 59, 86, 97, 82, 59,
                                      73, 37, 17, 56, 86, 21, 90, 37, 38, 83};
  for (uint64_t key = 0; key < 20; ++key) EXPECT_EQ(jump_hash(key, 100).node, kOfAHundred[key]);
  EXPECT_EQ(jump_hash(10863919174838991ULL, 11).node, 6u);
  EXPECT_EQ(jump_hash(2016238256797177309ULL, 11).node, 3u);
  EXPECT_EQ(jump_hash(1673758223894951030ULL, 11).node, 5u);
  EXPECT_EQ(jump_hash(2, 100001).node, 80343u);
  EXPECT_EQ(jump_hash(2201, 100001).node, 22152u);
  EXPECT_EQ(jump_hash(2202, 100001).node, 15018u);
}

TEST(LampingAndVeach_2014, KeysOnlyJumpToTheNewBucket) {
  for (uint32_t buckets = 1; buckets < 30; ++buckets) {
    for (uint64_t key = 0; key < 500; ++key) {
      const uint32_t before = jump_hash(position_of(key), buckets).node;
      const uint32_t after = jump_hash(position_of(key), buckets + 1).node;
      EXPECT_TRUE(after == before || after == buckets);
    }
  }
}

TEST(ThalerAndRavishankar_1996, OnlyKeysOfTheNodeThatLeavesMove) {
  std::vector<uint32_t> nodes = up_to(10);
  const auto before = place([&](uint64_t position) { return rendezvous(position, nodes); });
  std::rotate(nodes.begin(), nodes.begin() + 4, nodes.end());  // their order does not matter
  EXPECT_EQ(place([&](uint64_t position) { return rendezvous(position, nodes); }), before);
  nodes.erase(std::find(nodes.begin(), nodes.end(), 3u));
  const auto after = place([&](uint64_t position) { return rendezvous(position, nodes); });
  EXPECT_EQ(moved(before, after, 3).between_others, 0u);
  EXPECT_LT(fullest(after), 120u);
}

// Table 1: a lookup table of seven entries, before and after B1 is removed. Each backend's order of
// preference is given there.
TEST(Eisenbud_2016, MaglevFillsItsTableAsInTable1) {
  const MaglevOrder b0{0, 3, 4}, b1{1, 0, 2}, b2{2, 3, 1};
  EXPECT_EQ(Maglev({b0, b1, b2}, 7).table(), (std::vector<uint32_t>{1, 0, 1, 0, 2, 2, 0}));
  EXPECT_EQ(Maglev({b0, b2}, 7).table(), (std::vector<uint32_t>{0, 0, 0, 0, 2, 2, 2}));
}

TEST(Eisenbud_2016, EachBackendHasAlmostTheSameNumberOfEntries) {
  const Maglev ten(up_to(10)), eleven(up_to(11));
  for (uint32_t node = 0; node < 10; ++node) {
    const auto entries = std::count(ten.table().begin(), ten.table().end(), node);
    EXPECT_NEAR(static_cast<double>(entries), Maglev::kSize / 10.0, 1.0);
  }
  const Moved by_joining = moved(ten.table(), eleven.table(), 10);
  EXPECT_LT(by_joining.between_others, Maglev::kSize / 100);  // few, but some
}

// Every load stays within the bound, and few balls move besides those that must.
TEST(Mirrokni_2018, NoNodeExceedsItsBoundAndFewOthersMove) {
  for (const uint32_t percent : {105, 125, 200}) {
    std::vector<std::vector<uint32_t>> placed;
    for (const uint32_t nodes : {10, 11}) {
      const Ring ring = ring_of(nodes);
      BoundedLoads loads(ring, capacity(kKeys, nodes, percent));
      placed.push_back(place([&](uint64_t position) { return loads.place(position); }));
      EXPECT_LE(fullest(placed.back()), percent);
    }
    EXPECT_LT(moved(placed[0], placed[1], 10).between_others, kKeys / 10) << percent;
  }
}

TEST(Mirrokni_2018, RequestsForOneKeyAreSpreadOverAsManyNodesAsItTakes) {
  const Ring ring = ring_of(10);
  BoundedLoads loads(ring, capacity(1000, 10, 125));
  std::map<uint32_t, uint64_t> served;
  for (int request = 0; request < 1000; ++request) ++served[loads.place(position_of(7)).node];
  EXPECT_EQ(served.size(), 8u);
  for (const auto& [node, load] : served) EXPECT_EQ(load, 125u);
}

TEST(Mirrokni_2018, WhatFindsNoRoomStaysWhereItBelongs) {
  const Ring ring = ring_of(2);
  BoundedLoads loads(ring, 1);
  for (int request = 0; request < 2; ++request) loads.place(position_of(7));
  EXPECT_EQ(loads.place(position_of(7)).node, ring.find(position_of(7)).node);
}

}  // namespace
}  // namespace ordain::placement
