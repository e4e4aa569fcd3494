#include "protocols/commit/locks.h"

#include <algorithm>

namespace ordain::commit {
namespace {

bool comes_before(Txn a, Txn b, Deadlocks rule) {
  if (rule == Deadlocks::detect) return false;
  return rule == Deadlocks::wait_die ? b < a : a < b;
}

bool any_conflict(const std::vector<LockRequest>& with, const LockRequest& request) {
  return std::any_of(with.begin(), with.end(),
                     [&](const LockRequest& other) { return request.conflicts_with(other); });
}

void erase(Txn txn, std::vector<LockRequest>& from) {
  from.erase(std::remove_if(from.begin(), from.end(),
                            [&](const LockRequest& request) { return request.txn == txn; }),
             from.end());
}

// From the front of the queue, as long as they can stand beside those that hold the lock.
void grant(Lock& lock, std::vector<Txn>& out) {
  while (!lock.queue.empty() && !any_conflict(lock.holders, lock.queue.front())) {
    out.push_back(lock.queue.front().txn);
    lock.holders.push_back(lock.queue.front());
    lock.queue.erase(lock.queue.begin());
  }
}

}  // namespace

bool Locks::acquire(uint64_t key, const LockRequest& request, Deadlocks rule) {
  Lock& lock = by_key[key];
  for (const LockRequest& holder : lock.holders) {
    if (holder.txn == request.txn) return true;
  }
  const auto place = std::find_if(
      lock.queue.begin(), lock.queue.end(),
      [&](const LockRequest& other) { return comes_before(request.txn, other.txn, rule); });
  const bool waits = any_conflict(lock.holders, request) ||
                     std::any_of(lock.queue.begin(), place, [&](const LockRequest& other) {
                       return request.conflicts_with(other);
                     });
  waits ? (void)lock.queue.insert(place, request) : lock.holders.push_back(request);
  return !waits;
}

std::vector<Txn> Locks::release(Txn txn) {
  std::vector<Txn> granted;
  for (auto at = by_key.begin(); at != by_key.end();) {
    Lock& lock = at->second;
    erase(txn, lock.holders);
    erase(txn, lock.queue);
    grant(lock, granted);
    at = lock.holders.empty() ? by_key.erase(at) : std::next(at);
  }
  return granted;
}

uint64_t Locks::held_by(Txn txn) const {
  uint64_t out = 0;
  for (const auto& [key, lock] : by_key) {
    for (const LockRequest& holder : lock.holders) out += holder.txn == txn ? 1 : 0;
  }
  return out;
}

std::vector<Txn> Locks::in_the_way(uint64_t key, const LockRequest& request) const {
  std::vector<Txn> out;
  const auto lock = by_key.find(key);
  if (lock == by_key.end()) return out;
  for (const LockRequest& holder : lock->second.holders) {
    if (request.conflicts_with(holder)) out.push_back(holder.txn);
  }
  return out;
}

std::vector<Txn> Locks::waits_for(Txn txn) const {
  std::vector<Txn> out;
  for (const auto& [key, lock] : by_key) {
    const auto self = std::find_if(lock.queue.begin(), lock.queue.end(),
                                   [&](const LockRequest& request) { return request.txn == txn; });
    if (self == lock.queue.end()) continue;
    for (const LockRequest& holder : lock.holders) {
      if (self->conflicts_with(holder)) out.push_back(holder.txn);
    }
    for (auto earlier = lock.queue.begin(); earlier != self; ++earlier) {
      if (self->conflicts_with(*earlier)) out.push_back(earlier->txn);
    }
  }
  return out;
}

}  // namespace ordain::commit
