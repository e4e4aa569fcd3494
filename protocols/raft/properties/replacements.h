// Recognises a server that was removed from the cluster and returns with an empty disk. It is a new
// server with an old name, and the old one's terms and votes do not bind it (thesis, 3.8).
#pragma once

#include "protocols/raft/facts.h"
#include "sim/check/property.h"

namespace ordain::raft {

class Replacements {
 public:
  void on_commit(const ConfigCommitted& now) {
    if (now.index <= index_) return;
    index_ = now.index;
    outside_.bits = ~(now.voters.bits | now.outgoing.bits | now.learners.bits);
    released_.bits |= outside_.bits;
  }
  void on_lifecycle(NodeId server, Lifecycle change) {
    if (change == Lifecycle::crashed && !outside_.has(server)) released_.remove(server);
  }
  bool is_replaced(NodeId server, const Recovered& disk) const {
    return disk.term == 0 && disk.last_index == 0 && released_.has(server);
  }
  void encode(Encoder& out) const {
    out.word(index_);
    out.word(outside_.bits);
    out.word(released_.bits);
  }

 private:
  uint64_t index_ = 0;  // of the latest committed configuration
  NodeBits outside_;    // of that configuration
  NodeBits released_;   // outside at some time since their last crash
};

}  // namespace ordain::raft
