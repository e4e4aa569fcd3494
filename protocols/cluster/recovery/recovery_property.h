// The liveness property of a cluster. It sees only the clients' operations, so the run's policy
// decides how long to wait, and whether a symptom is the cluster's fault (recovery_policy.h).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/property.h"
#include "sim/core/socket_use.h"

namespace ordain {

// The name of the kill with which --nemesis disk-full ends. A run that has needed it to end a hang
// is undecided.
inline constexpr char kRestartWithSpace[] = "restart with free space";

// What still does not work.
struct StuckSymptom {
  Violation violation{};  // at an early operation that shows it
  std::string signature{};
  Undecided excuse{};    // a clause, if the history has an explanation other than a bug
  bool is_hang = false;  // the operations time out, and get no error from a server
};

class RecoveryProperty : public Property {
 public:
  PropertyKind kind() const final { return PropertyKind::eventually; }
  // Called after each step of the liveness phase. Returns a message for all clients, or an empty
  // payload. Without `longest_wait`, which counts from healing, the clients wait only briefly.
  virtual Payload take_notice(Time now, std::optional<Duration> longest_wait) = 0;
  // Returns whether the clients wait for the cluster, and are not just slow to exit.
  virtual bool needs_more_time(Time now) const = 0;
  // The control run has the same seed and no faults. It shows which failures are normal.
  virtual bool needs_control_run() const = 0;
  virtual void take_control_run(const std::vector<OpRecord>& history, bool passes) = 0;
  virtual std::optional<bool> passes_without_faults() const = 0;  // empty before that run
  virtual void take_sockets(const std::string& node,
                            const SocketUse& sockets) = 0;  // of either run
  virtual std::optional<StuckSymptom> symptom(Time now) const = 0;
  virtual bool has_seen_timeout() const = 0;
  virtual bool is_in_maintenance() const = 0;
  // While a client polls for data that the servers lack, returns the property that will judge its
  // last reads. Otherwise returns "".
  virtual std::string_view judge_of_polls() const = 0;
  virtual Payload end_of_polling() const = 0;  // makes the clients record those reads
};

}  // namespace ordain
