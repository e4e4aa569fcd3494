// The cluster file's "recovery_deadline": that long after healing, restarted servers must listen,
// and each kind of operation that the clients keep attempting must have succeeded.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/check/verdict/history_verdict.h"

namespace ordain::cluster {

class RecoveryDeadline {
 public:
  RecoveryDeadline(Duration allowed, std::vector<std::string> servers);

  void take(const FactEvent& event);  // needs FaultsEnded, DeadlinePassed and RestartProgress
  void require_only(const std::vector<NodeId>& core) { core_ = core; }
  // Never returns an undecided ruling.
  check::verdict::Ruling judge(const check::History& history) const;

 private:
  Duration allowed_;
  std::vector<std::string> servers_;
  std::vector<NodeId> core_;
  Time healed_{};
  bool has_passed_ = false;
  std::map<NodeId, uint16_t> closed_ports_;  // at the deadline; 0: none
};

}  // namespace ordain::cluster
