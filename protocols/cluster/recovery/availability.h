// The table that decides whether a cluster has recovered. Each row has the last success of some
// operations, and their failures since.
//   1. Each function, and each function of a key, that has worked must work again at some server.
//   2. Each server must respond again, unless it was removed. A refusal is only quoted.
//   3. A key or a server is exempt if such requests also fail in the run without faults.
//   4. A row is stuck only after repeated attempts since healing.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/named_call.h"

namespace ordain::cluster {

class Availability {
 public:
  // A row of a server has a function, and either one key or all keys.
  enum class Scope : uint8_t { cluster, function, function_of_client, client, key, server };
  struct Id {
    Scope scope = Scope::cluster;
    uint32_t client = 0;
    std::string server{}, function{};
    check::Value key{};
    friend auto operator<=>(const Id&, const Id&) = default;
  };

  struct Row {
    Id id{};
    uint64_t successes = 0, earlier_failures = 0;  // up to the last success
    Time worked_at{};
    bool has_final_success = false;
    std::vector<Time> failures{};  // when each was invoked
    uint64_t timeouts = 0;         // among the failures
    uint64_t late_failures = 0;    // those that were invoked after healing
    OpRecord example{}, last{};    // completions: an early failure after healing, and the latest
    uint64_t last_of_client = 0;   // the position of `last` among its client's completions
    std::optional<Time> contacted_at{};  // of the last failure that involved a server
    // Only the rows of functions know the last invocation, and its position among all.
    Time attempted_at{};
    uint64_t attempt = 0;

    const check::NamedCall& call() const { return *check::named_call(last.op); }
    bool fails_final_probe() const;
    bool is_lasting() const { return fails_final_probe() || late_failures > 2; }
    bool is_stuck_for(Duration span) const;
  };

  // An application's `fail` without an error, such as "sold out", may come from a working system.
  enum class PlainRefusal : uint8_t { success, failure };
  explicit Availability(PlainRefusal plain = PlainRefusal::success) : plain_(plain) {}

  void heal(Time now) { healed_at_ = now; }
  void take(const OpRecord& record);
  void fail_open_operations();  // at the end of a run
  void forget(NodeId client);   // it has exited

  const Row* find(const Id& id) const;
  std::vector<const Row*> failing() const;  // in the order of their scopes
  // Returns a row of a function whose attempts keep failing, or null.
  const Row* blocked_function(Time now) const;
  // Returns whether the client of the row's last failure will probably make another attempt.
  bool is_retried(const Row& row) const;
  // Returns one lasting row for each server and function that has any. For each other server whose
  // last operation has failed, that row follows: no client has returned to it. A refusal does not
  // count if it overlaps a success of the same function and key at that server.
  std::vector<const Row*> refusals() const;
  // Returns the time from which a failure no longer belongs to the whole cluster's recovery.
  std::optional<Time> recovered_at() const { return recovered_at_; }
  Time middle() const { return Time{(first_invoked_.ns + last_invoked_.ns) / 2}; }

  bool is_idle_since(Time since) const { return open_.empty() && last_event_ < since; }
  bool has_trouble_since(Time since, Time now) const;  // a failure, or an operation that hangs
  bool has_failed_since(const std::string& server, Time since) const;
  bool has_responded(const std::string& server) const { return responders_.contains(server); }
  bool has_sent(NodeId client, const std::string& function, const std::string& server) const;
  bool has_revived_since(Time since) const { return revived_at_ > since; }
  bool has_timeout() const { return has_timeout_; }

  static constexpr Duration kStuckSpan = seconds(30), kShortestTimeout = milliseconds(200);

 private:
  struct Open {
    check::Operation op;
    OpRecord record;
  };

  Row& row(const Id& id);
  void invoke(const OpRecord& record);
  void complete(const check::Operation& op, const OpRecord& record);
  void add_to_servers(const check::Operation& op, const OpRecord& record);
  void add(Row& to, const check::Operation& op, const OpRecord& record);
  void clear_failures(Row& of);
  bool has_lost_conflict(const Row& of_server) const;
  uint64_t overdue(const Row& function, Time now) const;

  PlainRefusal plain_;
  std::map<Id, Row> rows_;
  std::set<Id> failing_;
  std::map<std::pair<NodeId, uint64_t>, Open> open_;
  std::map<NodeId, uint64_t> completions_;  // of the running clients
  std::map<std::string, Time> failed_at_;   // by server
  std::map<std::string, Id> latest_;        // by server: the row of its last operation
  std::set<std::string> responders_;
  std::set<std::tuple<NodeId, std::string, std::string>> routes_;  // as in has_sent()
  std::optional<Time> healed_at_, recovered_at_;
  Time first_invoked_{}, last_invoked_{}, last_event_{}, last_failure_{};
  std::optional<Time> revived_at_;  // when a stuck function last worked again
  uint64_t attempts_ = 0;
  bool has_success_ = false, has_timeout_ = false;
};

}  // namespace ordain::cluster
