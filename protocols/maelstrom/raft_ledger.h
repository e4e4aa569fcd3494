// Checks Raft's invariants (Ongaro and Ousterhout, Figure 3) on the facts of all servers.
//
// protocols/raft has properties of the same names, which trust a server's word on its role, its
// term and the hash of its log. A program need not report those, so the ledger infers them from the
// whole cluster, and accuses a server only of what holds for every reading.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/maelstrom/breach.h"
#include "protocols/maelstrom/facts.h"
#include "protocols/maelstrom/message.h"
#include "protocols/maelstrom/reported_log.h"
#include "sim/check/hears.h"

namespace ordain::maelstrom {

class RaftLedger {
 public:
  static std::vector<PropertyText> properties();
  static std::vector<const FactType*> facts() { return raft_facts(); }

  explicit RaftLedger(const Roster& roster) : servers_(roster.servers), roster_(roster) {}
  Breach hear(const Fact& fact, NodeId node);
  void crash(NodeId node);
  void heal() { goal_ = commits_.empty() ? 0 : commits_.rbegin()->first; }
  // Returns what this goal still waits for, or "".
  std::string pending(std::string_view goal) const { return obstacle(goal).text; }
  // Names the server that lags behind, if there is a leader.
  GoalSubject pending_subject() const { return {obstacle({}).server}; }

 private:
  struct Obstacle {
    std::string text{};
    NodeId server{};
  };
  Obstacle obstacle(std::string_view goal) const;

  struct Entry {
    uint64_t term = 0;
    uint64_t hash = 0;
  };
  // A crash resets all of this.
  struct Server {
    uint64_t term = 0;
    bool elected = false;  // in that term
    uint64_t commit_index = 0;
    uint64_t last_applied = 0;
    ReportedLog<Entry> log;
    bool has_appended = false;   // since its election
    bool has_truncated = false;  // since its election
    bool is_recovering = false;  // it has reported no term since its crash
  };
  struct Copies {
    uint64_t hash = 0;
    uint64_t previous_term = 0;
    NodeId first;
    std::set<NodeId> holders;  // now or earlier
  };
  struct Commit {
    uint64_t term = 0;
    uint64_t by_term = 0;  // it was committed in this term or an earlier one
  };

  Breach enter_term(uint64_t term, NodeId node);
  Breach vote(const Voted& vote, NodeId node);
  Breach elect(uint64_t term, NodeId node);
  Breach append(const Appended& entry, NodeId node);
  Breach truncate(const Truncated& removal, NodeId node);
  Breach commit(uint64_t index, NodeId node);
  Breach apply(const Applied& applied, NodeId node);
  Breach compact(uint64_t index, uint64_t term, bool from_disk, NodeId node);
  uint64_t highest_elected() const { return leaders_.empty() ? 0 : leaders_.rbegin()->first; }
  // A leader that has stepped down unreported changes its log only after a later election.
  bool surely_leads(const Server& server) const {
    return server.elected && server.term == highest_elected();
  }

  std::vector<Server> servers_;
  std::map<uint64_t, NodeId> leaders_;                      // by term
  std::map<std::pair<NodeId, uint64_t>, NodeId> votes_;     // by voter and term
  std::map<std::pair<uint64_t, uint64_t>, Copies> copies_;  // by index and term
  std::map<uint64_t, Commit> commits_;                      // by index
  uint64_t goal_ = 0;                                       // the last index committed at healing
  // The terms in which servers restarted. The crash may have lost the report of a saved vote.
  std::set<std::pair<NodeId, uint64_t>> restarts_;
  Roster roster_;
};

}  // namespace ordain::maelstrom
