// What a store whose shards move must keep, beside atomic commitment (protocols/commit/properties).
//
// A crash may take a fact with it whose step is on the disk, and a group that has changed its
// leader may tell of a step late. So no ledger here depends on hearing everything, or in order.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "protocols/commit/facts.h"
#include "protocols/commit/placement.h"
#include "protocols/sharding/store/facts.h"
#include "sim/check/hears.h"

namespace ordain::sharded_store {

struct Setting {
  uint32_t sites = 0;
  uint32_t clients = 0;
  bool checks_only_arrivals = false;  // quirk::moves_checked_on_arrival
};

struct OneOwner
    : Hears<OneOwner, ShardLeft, ShardArrived, ConfigurationMade, ConfigurationTakenUp> {
  static constexpr PropertyText kText{"one_owner",
                                      "a shard has one owner per configuration, which serves it "
                                      "only after the previous owner has released it"};
  OneOwner() = default;
  explicit OneOwner(const Setting& cluster) : setting(cluster) {}
  void on(const ConfigurationMade& made, const FactEvent& at, Report& report);
  void on(const ConfigurationTakenUp& taken, const FactEvent& at, Report& report);
  void on(const ShardLeft& left, const FactEvent& at, Report& report);
  void on(const ShardArrived& arrived, const FactEvent& at, Report& report);

  struct Owners {
    bool left = false;  // by the last one
    NodeId next;
    BOOST_DESCRIBE_CLASS(Owners, (), (left, next), (), ())
  };
  std::map<uint64_t, Owners> moves;  // by configuration: each moves one shard at most

  // A group that returns to an old configuration serves its old shards again, without any move.
  struct View {
    ConfigurationTakenUp taken{1, 0};
    bool has_shard = false;  // that this configuration moves to the group
    BOOST_DESCRIBE_CLASS(View, (), (taken, has_shard), (), ())
  };
  Setting setting{};
  std::map<uint64_t, ConfigurationMade> configurations{};
  std::map<NodeId, View> views{};
  bool has_rollback = false;
  BOOST_DESCRIBE_CLASS(OneOwner, (), (moves, configurations, views, has_rollback), (), ())

  bool serves(NodeId group, uint64_t key) const;

 private:
  void compare_views(const FactEvent& at, Report& report) const;
};

struct ConfigurationsMonotone : Hears<ConfigurationsMonotone, ConfigurationTakenUp> {
  static constexpr PropertyText kText{
      "configurations_monotone",
      "no group returns to an earlier configuration, even after a crash"};
  void on(const ConfigurationTakenUp& taken, const FactEvent& at, Report& report);

  std::map<NodeId, ConfigurationTakenUp> last;
  BOOST_DESCRIBE_CLASS(ConfigurationsMonotone, (), (last), (), ())
};

// A key's writes are counted where it lies. If one stays behind when the key moves, another one
// takes its place.
struct NoWriteLost : Hears<NoWriteLost, commit::KeyWritten, ShardArrived, ConfigurationMade> {
  static constexpr PropertyText kText{"no_write_lost",
                                      "a shard keeps every committed write when it moves"};
  NoWriteLost() = default;
  explicit NoWriteLost(const Setting& cluster) : setting(cluster) {}
  void on(const ConfigurationMade& made, const FactEvent& at, Report& report);
  void on(const commit::KeyWritten& written, const FactEvent& at, Report& report);
  void on(const ShardArrived& arrived, const FactEvent& at, Report& report);

  std::map<uint64_t, std::map<uint64_t, commit::Txn>> writes;  // by key and place

  struct Transfer {
    uint64_t number = 0;  // of the configuration
    commit::KeyRange keys;
    NodeId to;
    std::optional<uint64_t> unreported{};  // once it has arrived: its writes without a fact so far
    BOOST_DESCRIBE_CLASS(Transfer, (), (number, keys, to, unreported), (), ())
  };
  Setting setting{};
  std::vector<Transfer> transfers{};  // the latest one is last
  BOOST_DESCRIBE_CLASS(NoWriteLost, (), (writes, transfers), (), ())

 private:
  void check_writer(const commit::KeyWritten& written, const FactEvent& at, Report& report);
};

struct DoneOnce : Hears<DoneOnce, commit::KeyWritten> {
  static constexpr PropertyText kText{
      "done_once", "a transaction is applied at most once, however often it is retried"};
  void on(const commit::KeyWritten& written, const FactEvent& at, Report& report);

  std::map<std::pair<uint64_t, uint64_t>, commit::Txn> done;  // by operation and key
  BOOST_DESCRIBE_CLASS(DoneOnce, (), (done), (), ())
};

struct ShardsSettle : Hears<ShardsSettle, ConfigurationMade, ConfigurationSettled> {
  static constexpr PropertyText kText{
      "shards_settle", "after healing, every migrating shard is served by its new owner",
      PropertyKind::eventually};
  void on(const ConfigurationMade& made, const FactEvent& at, Report& report);
  void on(const ConfigurationSettled& settled, const FactEvent& at, Report& report);
  void on_heal(const std::vector<NodeId>& core) override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

  uint64_t latest = 0;  // configuration
  uint64_t settled = 1;
  uint64_t owed = 0;
  BOOST_DESCRIBE_CLASS(ShardsSettle, (), (latest, settled, owed), (), ())
};

// Commit timestamps respect real time: a transaction that starts after another has committed gets
// the higher one (Spanner, 4.1.2).
struct ExternalConsistency : Hears<ExternalConsistency, Timestamped, commit::Decided> {
  static constexpr PropertyText kText{
      "external_consistency",
      "a transaction that begins after another one commits has a later timestamp"};
  explicit ExternalConsistency(const Setting& cluster) : setting(cluster) {}
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& report) override;
  void on(const Timestamped& stamped, const FactEvent& at, Report& report);
  void on(const commit::Decided& decided, const FactEvent& at, Report& report);

  struct Committed {
    commit::Txn txn;
    LocalTime at;
    BOOST_DESCRIBE_CLASS(Committed, (), (txn, at), (), ())
  };
  Setting setting;
  std::map<commit::Txn, LocalTime> timestamps;  // of those that have not been decided
  Committed latest;                             // that with the greatest timestamp
  std::map<uint64_t, Committed> before;         // it, as each operation began
  BOOST_DESCRIBE_CLASS(ExternalConsistency, (), (timestamps, latest, before), (), ())
};

}  // namespace ordain::sharded_store
