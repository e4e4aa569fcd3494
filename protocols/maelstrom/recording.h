// A run's operations as one history, with the client and the times of each.
#pragma once

#include <map>
#include <vector>

#include "sim/check/history.h"
#include "sim/core/operation.h"

namespace ordain::maelstrom {

class Recording {
 public:
  // Requires that the operation's body is a check::NamedCall.
  void add(const OpRecord& record);

  const check::History& history() const { return history_; }
  const std::vector<check::Operation>& operations() const { return history_.operations; }
  // Returns an operation's completion, or its invocation while it is open.
  const OpRecord& last_record(size_t operation) const { return last_records_[operation]; }
  NodeId client(size_t operation) const { return last_records_[operation].client; }

 private:
  check::History history_;
  std::vector<OpRecord> last_records_;
  std::map<NodeId, size_t> latest_;                     // each client's latest operation
  std::map<std::pair<NodeId, uint64_t>, size_t> open_;  // by client and number
};

}  // namespace ordain::maelstrom
