// The ghost ledger of who may vote and who is asked: servers that have lost their disk and not
// rejoined have no vote ("Paxos Made Live", 5.1), and each slot has the configuration that was in
// force there ("Reconfiguring a State Machine", 3).
#pragma once

#include <vector>

#include "protocols/paxos/multi/facts.h"
#include "protocols/paxos/multi/properties/configurations.h"
#include "sim/check/by_node.h"

namespace ordain::multi_paxos {

class Electorate {
 public:
  explicit Electorate(const Setting& setting) : setting_(setting), configurations_(setting) {}

  void on(const Applied& applied, NodeId server) { executed_[server] = applied.slot; }
  void on(const SnapshotTaken& taken, NodeId server) { snapshot_[server] = taken.slot; }
  void on(const SnapshotInstalled& installed, NodeId server) {
    executed_[server] = snapshot_[server] = installed.slot;
  }
  void on(const Reconfigured& change, NodeId) { configurations_.reconfigure(change); }
  void on(const DiskLost&, NodeId server) {
    lost_.add(server);
    executed_[server] = snapshot_[server] = 0;
  }
  void on(const Rejoined&, NodeId server) { lost_.remove(server); }
  // It will have executed no more than its snapshot when it is back.
  void on_crash(NodeId server) { executed_[server] = snapshot_[server]; }
  // A server that crashed before its first write may find its disk empty when it restarts.
  void on_early_crash(NodeId server) { may_be_empty_.add(server); }
  void on_restart(NodeId server) { may_be_empty_.remove(server); }

  // Whether these servers can decide on every slot from here on: they have a majority of each
  // configuration that is in force behind what the furthest of them has executed, is to come into
  // force, or is scheduled. All servers together can rebuild any lost disk (rebuild.cc).
  bool can_decide(const std::vector<NodeId>& servers) const;

 private:
  Setting setting_;
  Configurations configurations_;
  ByNode<uint64_t> executed_;  // up to this slot
  ByNode<uint64_t> snapshot_;  // on the disk
  NodeBits lost_, may_be_empty_;
};

}  // namespace ordain::multi_paxos
