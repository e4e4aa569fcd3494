// What locks are for, judged by what their clients see (protocols/kv/apps/locks.h).
#pragma once

#include <map>
#include <set>

#include "protocols/kv/client_config.h"
#include "sim/check/hears.h"

namespace ordain::kv {

// Nobody is granted a lock from the moment when another has been told that it holds it until that
// one asks for its release. A lease may end a grant before, so there it has nothing to say: then
// two clients may well believe that they hold the lock, and it is fencing that keeps them apart.
class MutualExclusion : public Hears<MutualExclusion> {
 public:
  static constexpr PropertyText kText{"mutual_exclusion",
                                      "a lock without a lease has at most one holder at a time"};
  explicit MutualExclusion(const ClientConfig& config)
      : applies_(config.service == Service::locks && config.lease.ns == 0),
        servers_(config.servers) {}
  bool wants_operations() const override { return applies_; }
  void on_operation(const OpRecord& record, Report& report) override;

  struct Holder {
    NodeId client;
    int64_t token = 0;
    // Whose the lock is decides only what a report says.
    void encode(Encoder& out) const { ordain::encode(out, token); }
  };
  std::map<uint64_t, Holder> holders;  // by lock
  BOOST_DESCRIBE_CLASS(MutualExclusion, (), (holders), (), ())

 private:
  bool applies_;
  uint32_t servers_;
};

// A lock's tokens are all different and grow: one that is granted is higher than each that a client
// had been granted before this one asked. And once a write that showed a token is done, no write
// with a lower one is accepted that began later.
class FencingMonotonic : public Hears<FencingMonotonic> {
 public:
  static constexpr PropertyText kText{
      "fencing_monotonic",
      "a lock's fencing tokens increase, and no write is accepted after one with a higher token"};
  explicit FencingMonotonic(const ClientConfig& config)
      : applies_(config.service == Service::locks), servers_(config.servers) {}
  bool wants_operations() const override { return applies_; }
  void on_operation(const OpRecord& record, Report& report) override;

  struct Tokens {
    std::set<int64_t> granted;
    int64_t highest_granted = 0;
    int64_t highest_written = 0;
    BOOST_DESCRIBE_CLASS(Tokens, (), (granted, highest_granted, highest_written), (), ())
  };
  std::map<uint64_t, Tokens> locks;
  std::map<std::pair<NodeId, uint64_t>, int64_t> bounds;  // of operations that are open
  BOOST_DESCRIBE_CLASS(FencingMonotonic, (), (locks, bounds), (), ())

 private:
  void granted(const OpRecord& record, int64_t before, Report& report);
  void written(const OpRecord& record, int64_t before, Report& report);

  bool applies_;
  uint32_t servers_;
};

}  // namespace ordain::kv
