// DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007, sentence by
// sentence: what its servers do, and what they ask of each other.
#include <gtest/gtest.h>

#include "tests/support/ring_store_steps.h"

namespace ordain::ring_store {
namespace {

using Values = std::vector<int64_t>;

Version version(int64_t value, std::vector<std::pair<Writer, uint64_t>> clock) {
  Version out{value, {}};
  out.clock.counts.insert(clock.begin(), clock.end());
  return out;
}
Values values(const Siblings& siblings) {
  Values out;
  for (const Version& one : siblings.versions) out.push_back(one.value);
  return out;
}
Put put(uint64_t operation, uint64_t key, int64_t value, const Clock& context = {}) {
  return {operation, key, value, context, kWriter, operation};
}

// A key has N replicas.
TEST(Dynamo_4_3, TheFirstNServersOfThePreferenceListKeepAKey) {
  Servers servers(5);
  const uint64_t key = servers.key_of({n2, n3, n5});
  servers.ask(n1, put(1, key, 7));
  servers.settle();
  for (const NodeId owner : {n2, n3, n5}) EXPECT_EQ(servers.values(owner, key), Values{7});
  for (const NodeId other : {n1, n4}) EXPECT_EQ(servers.values(other, key), Values{});
}

// Figure 3, whose Sx, Sy and Sz are 1, 2 and 3.
TEST(Dynamo_4_4, VersionsEvolveAsInFigure3) {
  Siblings kept;
  kept.add(version(1, {{1, 1}}));
  kept.add(version(2, {{1, 2}}));
  EXPECT_EQ(values(kept), Values{2});
  kept.add(version(3, {{1, 2}, {2, 1}}));
  kept.add(version(4, {{1, 2}, {3, 1}}));
  EXPECT_EQ(values(kept), (Values{3, 4}));
  kept.add(version(5, {{1, 3}, {2, 1}, {3, 1}}));
  EXPECT_EQ(values(kept), Values{5});
}

// A version is obsolete if another's vector clock is at least as high in every component.
TEST(Dynamo_4_4, AnAncestorThatComesLateIsForgotten) {
  Siblings kept;
  EXPECT_TRUE(kept.add(version(2, {{1, 2}})));
  EXPECT_FALSE(kept.add(version(1, {{1, 1}})));
  EXPECT_FALSE(kept.add(version(2, {{1, 2}})));
  EXPECT_EQ(values(kept), Values{2});
}

TEST(Dynamo_4_4, SiblingsAreTheSameInWhateverOrderTheyCome) {
  Siblings one, other;
  for (const int64_t writer : {1, 2, 3}) {
    one.add(version(writer, {{static_cast<Writer>(writer), 1}}));
    other.add(version(4 - writer, {{static_cast<Writer>(4 - writer), 1}}));
  }
  EXPECT_EQ(hash_of(one), hash_of(other));
  EXPECT_FALSE(one.merge(other));
}

// A write succeeds once W replicas have it: here the coordinator need not be one of them.
TEST(Dynamo_4_5, AWriteIsAcknowledgedWhenWOwnersHaveIt) {
  Servers servers(5);
  const uint64_t key = servers.key_of({n2, n3, n5});
  servers.ask(n1, put(1, key, 7));
  const auto late = [](const Letter& letter) { return is<Write>(letter) && letter.to != n2; };
  servers.settle(late);
  EXPECT_TRUE(servers.answers<Stored>().empty());
  servers.settle(to<Write>(n5));
  EXPECT_EQ(servers.answers<Stored>().size(), 1u);
  EXPECT_EQ(servers.values(n5, key), Values{});
}

// A read returns every version that no other version in the replies supersedes.
TEST(Dynamo_4_5, AReadReturnsAllVersionsThatNoneReplaces) {
  Servers servers(3);
  servers.ask(n1, Put{1, 4, 7, {}, 60, 1});
  servers.ask(n2, Put{2, 4, 8, {}, 61, 1});
  servers.settle();
  servers.ask(n3, Get{3, 4});
  servers.settle();
  ASSERT_EQ(servers.answers<Got>().size(), 1u);
  const auto& found = servers.answers<Got>()[0].siblings.as<Siblings>();
  EXPECT_EQ(values(found), (Values{7, 8}));
  Clock context = found.versions[0].clock;
  context.merge(found.versions[1].clock);
  servers.ask(n3, put(4, 4, 9, context));
  servers.settle();
  EXPECT_EQ(servers.values(n1, 4), Values{9});
}

TEST(Dynamo_4_5, ADuplicateAnswerCountsOnce) {
  Servers servers(5);
  const uint64_t key = servers.key_of({n2, n3, n5});
  servers.ask(n1, put(1, key, 7));
  servers.settle([](const Letter& letter) { return is<Write>(letter) && letter.to != n2; });
  servers.arrive({n2, n1, Payload::make(WriteReply{1, 1})});
  EXPECT_TRUE(servers.answers<Stored>().empty());
}

// After a read, the coordinator repairs the replicas that answered with an old version (section 5).
TEST(Dynamo_5, AReadRepairsTheOwnersThatWereBehind) {
  Servers servers(5);
  const uint64_t key = servers.key_of({n2, n3, n5});
  servers.ask(n1, put(1, key, 7));
  servers.lose(to<Write>(n5));
  servers.settle();
  EXPECT_EQ(servers.values(n5, key), Values{});
  servers.ask(n4, Get{2, key});
  servers.settle();
  EXPECT_EQ(servers.values(n5, key), Values{7});
  EXPECT_EQ(servers.told<Repaired>().size(), 1u);
}

// Requests skip unreachable servers in the preference list until they have N; a substitute stores
// its copy with a hint that names the owner.
TEST(Dynamo_4_6, AHealthyServerStandsInForAnOwnerThatIsNot) {
  Servers servers(5);
  const uint64_t key = servers.key_of({n2, n3, n5});
  const NodeId stand_in = servers[n1].topology.preference_list(placement::position_of(key))[3];
  servers[n1].peers.suspected.add(n3);
  servers.ask(n1, put(1, key, 7));
  servers.settle();
  EXPECT_EQ(servers.values(n3, key), Values{});
  EXPECT_EQ(servers.values(stand_in, key), Values{7});
  ASSERT_EQ(servers.told<HintKept>().size(), 1u);
  EXPECT_EQ(servers.told<HintKept>()[0].second.owner, n3);
}

// A substitute drops its copy only after the owner has received it, so no replica is lost.
TEST(Dynamo_4_6, AStandInForgetsAKeyWhenAllOfItsOwnersHaveConfirmedIt) {
  Servers servers(5);
  const uint64_t key = servers.key_of({n2, n3, n5});
  const NodeId stand_in = servers[n1].topology.preference_list(placement::position_of(key))[3];
  servers[n1].peers.suspected.add(n3);
  servers.ask(n1, put(1, key, 7));
  servers.settle();
  servers[n1].peers.suspected.remove(n3);
  servers.fire(stand_in, ServerTimer::handoff);
  servers.settle([](const Letter& letter) { return is<Confirmed>(letter) && letter.from == n3; });
  EXPECT_EQ(servers.values(n3, key), Values{7});
  EXPECT_EQ(servers.values(stand_in, key), Values{7});
  servers.settle();
  EXPECT_EQ(servers.values(stand_in, key), Values{});
  servers.crash(stand_in);
  EXPECT_EQ(servers.values(stand_in, key), Values{});
}

TEST(Dynamo_4_6, StrictQuorumsWaitForOwners) {
  Config config;
  config.sloppy = false;
  Servers servers(5, config);
  const uint64_t key = servers.key_of({n2, n3, n5});
  servers[n1].peers.suspected.add(n3);
  servers.ask(n1, put(1, key, 7));
  servers.settle();
  EXPECT_EQ(servers.values(n3, key), Values{7});
  EXPECT_EQ(servers.values(n4, key), Values{});
}

// Comparing hash trees lets replicas exchange only what differs.
TEST(Dynamo_4_7, HashTreesFindWhatDiffersAndSendNothingElse) {
  Servers servers(3);
  for (uint64_t key = 0; key < 100; ++key) servers.ask(n1, put(key + 1, key, 7));
  servers.settle();
  servers.ask(n1, put(200, 42, 8,
                      servers[n1]
                          .store.at(placement::position_of(uint64_t{42}))
                          .siblings.as<Siblings>()
                          .versions[0]
                          .clock));
  servers.lose(to<Write>(n3));
  servers.settle();
  EXPECT_EQ(servers.values(n3, 42), Values{7});
  for (int turn = 0; turn < 2; ++turn) servers.fire(n1, ServerTimer::anti_entropy);
  servers.settle();
  EXPECT_EQ(servers.values(n3, 42), Values{8});
  size_t entries = 0;
  for (const Exchange& exchange : servers.said<Exchange>()) entries += exchange.entries.size();
  for (const Transfer& transfer : servers.said<Transfer>()) entries += transfer.entries.size();
  EXPECT_LE(entries, 2u);
}

// Servers learn of membership changes by gossip, and agree on the members in the end.
TEST(Dynamo_4_8, ANewRingReachesEverybodyAndIsSettledWhenAllHaveWhatItGivesThem) {
  Config config;
  config.members = {n1, n2, n3, n4, n5};
  Servers servers(6, config);
  for (uint64_t key = 0; key < 50; ++key) servers.ask(n1, put(key + 1, key, 7));
  servers.settle();
  const Announce next{{2, NodeBits::first(6), NodeBits::first(5)}};
  servers.ask(n3, next);
  EXPECT_TRUE(servers.answers<Settled>().empty());
  servers.settle();
  for (const NodeId server : {n1, n2, n3, n4, n5, n6}) {
    EXPECT_EQ(servers[server].ring.number, 2u);
    EXPECT_TRUE(servers[server].ready);
  }
  // Everybody tells everybody once more how far it is.
  for (const NodeId server : {n1, n2, n4, n5, n6})
    servers.arrive(
        {server, n3, Payload::make(Gossip{servers[server].ring, servers[server].peers.known})});
  servers.ask(n3, next);
  EXPECT_EQ(servers.answers<Settled>().size(), 1u);
}

TEST(Dynamo_4_8, WhoIsNotHeardOfIsSuspectedUntilItIsHeardOfAgain) {
  Servers servers(3);
  const uint32_t longest = Config().longest_silence();
  for (uint32_t round = 0; round <= longest; ++round) {
    servers.fire(n1, ServerTimer::gossip);
    servers.fire(n2, ServerTimer::gossip);
    servers.arrive({n2, n1, Payload::make(Gossip{servers[n2].ring, servers[n2].peers.known})});
  }
  EXPECT_FALSE(servers[n1].peers.suspected.has(n2));
  EXPECT_TRUE(servers[n1].peers.suspected.has(n3));
  servers.fire(n3, ServerTimer::gossip);
  servers.arrive({n3, n1, Payload::make(Gossip{servers[n3].ring, servers[n3].peers.known})});
  EXPECT_FALSE(servers[n1].peers.suspected.has(n3));
}

// A joining server X takes over ranges from their former owners: only what X owns now is handed
// over, and only that has to go.
TEST(Dynamo_4_9, AServerThatJoinsIsGivenItsKeysAndNoOthers) {
  Config config;
  config.members = {n1, n2, n3, n4, n5};
  Servers servers(6, config);
  for (uint64_t key = 0; key < 100; ++key) servers.ask(n1, put(key + 1, key, 7));
  servers.settle();
  servers.ask(n1, Announce{{2, NodeBits::first(6), NodeBits::first(5)}});
  servers.settle();
  size_t owned = 0;
  for (uint64_t key = 0; key < 100; ++key) {
    const bool owner = servers[n1].topology.owners(placement::position_of(key)).has(n6);
    EXPECT_EQ(servers.values(n6, key), owner ? Values{7} : Values{}) << key;
    owned += owner ? 1 : 0;
  }
  EXPECT_GT(owned, 0u);
  for (const NodeId server : {n1, n2, n3, n4, n5}) {
    servers.fire(server, ServerTimer::handoff);
    servers.settle();
  }
  for (uint64_t key = 0; key < 100; ++key) {
    size_t copies = 0;
    for (const NodeId server : {n1, n2, n3, n4, n5, n6})
      copies += servers.values(server, key).size();
    EXPECT_EQ(copies, 3u) << key;
  }
}

}  // namespace
}  // namespace ordain::ring_store
