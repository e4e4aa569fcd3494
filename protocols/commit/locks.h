// A site's locks: shared by readers, exclusive for a writer, held until the transaction has ended
// (strict two-phase locking, BHG 3.2).
//
// Who waits stands in an order that keeps the rule against deadlocks: with wait-die everybody waits
// for younger ones only, so the youngest comes first; with wound-wait for older ones only. Where
// circles are looked for, whoever came first is first.
#pragma once

#include <vector>

#include "protocols/commit/config.h"
#include "protocols/commit/transaction.h"
#include "sim/base/small_map.h"
#include "sim/core/state_shape.h"

namespace ordain::commit {

BOOST_DEFINE_FIXED_ENUM_CLASS(LockMode, uint8_t, shared, exclusive)

struct LockRequest {
  Txn txn;
  LockMode mode = LockMode::shared;
  bool conflicts_with(const LockRequest& other) const {
    return txn != other.txn && (mode == LockMode::exclusive || other.mode == LockMode::exclusive);
  }
  BOOST_DESCRIBE_CLASS(LockRequest, (), (txn, mode), (), ())
};

struct Lock {
  std::vector<LockRequest> holders;
  std::vector<LockRequest> queue;
  BOOST_DESCRIBE_CLASS(Lock, (), (holders, queue), (), ())
};

struct Locks {
  SmallMap<uint64_t, Lock> by_key;  // those that somebody holds
  BOOST_DESCRIBE_CLASS(Locks, (), (by_key), (), ())

  // True: it holds the lock, now or before. False: it waits in the queue.
  bool acquire(uint64_t key, const LockRequest& request, Deadlocks rule);
  // Lets go of everything that the transaction holds or waits for. Returns who has got a lock by
  // it.
  std::vector<Txn> release(Txn txn);

  // Counts the locks that the transaction holds.
  uint64_t held_by(Txn txn) const;
  // Who holds the lock in a way that the request cannot stand beside.
  std::vector<Txn> in_the_way(uint64_t key, const LockRequest& request) const;
  // Who it waits for: holders, and those before it in a queue.
  std::vector<Txn> waits_for(Txn txn) const;
};

inline std::string display_number(const Locks* /*owner*/, std::string_view field, uint64_t number) {
  return field == "by_key" ? "k" + std::to_string(number) : "";
}
inline std::string_view display_pattern(const Locks* /*owner*/, std::string_view field) {
  return field == "by_key" ? kKeyPattern : "";
}

}  // namespace ordain::commit
