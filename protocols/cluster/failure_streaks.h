// Follows a cluster's operations, and knows which kinds of them keep failing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "sim/check/history.h"
#include "sim/core/operation.h"

namespace ordain::cluster {

// The attempts of one function since its last success, by all clients or by one.
struct FailureStreak {
  std::string function{};
  bool has_worked = false;
  Time worked_at{};
  uint64_t failures = 0, timeouts = 0;  // the timeouts are among the failures
  uint64_t late_failures = 0;           // those that were invoked after healing
  OpRecord example{}, last{};           // completions: an early one after healing, and the latest
  std::optional<Time> contacted_at{};   // of the last failure that involved a server
  Time attempted_at{};
  uint64_t attempt = 0;  // the position of the last invocation among those of all functions

  bool is_long() const { return late_failures > 2 && last.time - example.time > seconds(30); }
};

class FailureStreaks {
 public:
  void heal(Time now) { healed_at_ = now; }
  void take(const OpRecord& record);
  void forget(NodeId client);  // it has exited

  // Returns a streak for whose end the final reads should wait, or null.
  const FailureStreak* blocking(Time now) const;
  // Returns the streak of a final operation that a running client has repeated until `since`.
  const FailureStreak* repeated_final(Time since) const;
  bool is_idle_since(Time since) const { return open_.empty() && last_event_ < since; }
  bool has_trouble_since(Time since, Time now) const;  // a failure, or an operation that hangs
  bool has_failed_since(const std::string& server, Time since) const;
  bool has_revived_since(Time since) const { return revived_at_ > since; }
  bool has_timeout() const { return has_timeout_; }

 private:
  void add(FailureStreak& streak, const check::Operation& op, const OpRecord& record);
  uint64_t overdue(const FailureStreak& streak, Time now) const;

  std::map<std::pair<NodeId, uint64_t>, check::Operation> open_;
  std::map<std::string, FailureStreak> by_function_;
  std::map<std::pair<NodeId, std::string>, FailureStreak> by_client_;
  std::map<std::string, Time> failed_at_;  // by server
  std::optional<Time> healed_at_;
  Time last_event_{}, last_failure_{};
  Time revived_at_{};  // when a long streak last ended
  uint64_t attempts_ = 0;
  bool has_success_ = false, has_timeout_ = false;
};

}  // namespace ordain::cluster
