// The logs of the ring store and of CASPaxos follow the keys, and not the number of writes.
#include "protocols/kv/log_compaction.h"

#include <gtest/gtest.h>

#include "protocols/paxos/cas/server.h"
#include "protocols/sharding/ring/server.h"
#include "tests/support/node_harness.h"

namespace ordain::kv {
namespace {

constexpr uint64_t kLoggedKeys = 3;
constexpr NodeId kLogOwner{0}, kLogPeer{1};

struct RingLog {
  using Server = ring_store::Server;
  static void change(NodeHarness<Server>& server, uint64_t key, uint64_t number) {
    ring_store::Version version{static_cast<int64_t>(number), {}};
    version.clock.counts[7] = number;
    const Payload siblings = Payload::make(ring_store::Siblings{{version}});
    server.deliver(ring_store::Write{number, 1, key, siblings, kNoNode}, kLogPeer);
  }
  static uint64_t contents(const Server& server) { return hash_of(server.store); }
};

struct CasLog {
  using Server = cas_paxos::Server;
  static void change(NodeHarness<Server>& server, uint64_t key, uint64_t number) {
    server.deliver(cas_paxos::Prepare{key, {static_cast<uint32_t>(number), kLogPeer}}, kLogPeer);
  }
  static uint64_t contents(const Server& server) { return hash_of(server.slots); }
};

template <class Log>
class LogCompaction : public testing::Test {
 protected:
  static auto started(bool compacts = true) {
    typename Log::Server::Config config;
    config.servers = 3;
    config.compacts_log = compacts;
    NodeHarness<typename Log::Server> out(config, kLogOwner, 3);
    out.start();
    return out;
  }
  // The first key is never changed again, so only its copies keep it.
  static void change(auto& server, uint64_t first, uint64_t last) {
    for (uint64_t i = first; i <= last; ++i) Log::change(server, i == 1 ? 0 : 1 + i % 2, i);
  }
};
using CompactedLogs = testing::Types<RingLog, CasLog>;
TYPED_TEST_SUITE(LogCompaction, CompactedLogs);

TYPED_TEST(LogCompaction, TheLogStaysShortAndKeepsEveryKeyAcrossCrashes) {
  auto server = this->started();
  for (uint64_t first = 1; first < 5000; first += 700) {
    this->change(server, first, first + 699);
    EXPECT_LE(server.disk().area(0).log.size(), kLeastRecordsToCompact + kLoggedKeys);
    const uint64_t contents = TypeParam::contents(server.node());
    const uint64_t last_record = server.node().last_record;
    server.crash_and_recover();
    EXPECT_EQ(TypeParam::contents(server.node()), contents);
    EXPECT_EQ(server.node().last_record, last_record);
  }
}

TYPED_TEST(LogCompaction, ACrashAfterAnyOfItsWritesLosesNothing) {
  auto server = this->started();
  this->change(server, 1, kLeastRecordsToCompact - 1);
  server.keep_back_writes();
  this->change(server, kLeastRecordsToCompact, kLeastRecordsToCompact);
  uint64_t writes = 0;
  for (const Effect& effect : server.effects()) {
    if (!is_write(effect.kind)) continue;
    ++writes;
    server.disk().apply(effect.kind, effect.name, effect.number, effect.payload);
    auto crashed = server;
    crashed.crash_and_recover();
    EXPECT_EQ(TypeParam::contents(crashed.node()), TypeParam::contents(server.node()));
  }
  EXPECT_EQ(writes, 1 + kLoggedKeys + 1);
}

TYPED_TEST(LogCompaction, TheRunOfAnEarlierEngineKeepsAllRecords) {
  auto server = this->started(false);
  this->change(server, 1, 2000);
  EXPECT_EQ(server.disk().area(0).log.size(), 2000U);
}

TEST(CompactionInterval, GrowsWithTheKeys) {
  EXPECT_TRUE(is_compaction_due(1024, 256));
  EXPECT_FALSE(is_compaction_due(1024, 257));
  EXPECT_TRUE(is_compaction_due(2048, 257));
}

}  // namespace
}  // namespace ordain::kv
