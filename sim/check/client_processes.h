// Numbers the processes of a run's history.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "sim/core/operation.h"

namespace ordain::check {

// A client's processes: one for each operation that it has open. A process whose operation is
// indeterminate never acts again.
class ClientProcesses {
 public:
  ClientProcesses(std::string client, uint64_t first, uint64_t clients)
      : client_(std::move(client)), next_(first), clients_(clients) {}

  std::string_view client() const { return client_; }
  uint64_t of(const OpEvent& op) {
    if (op.phase != OpPhase::invoke) return end(op);
    if (idle_.empty()) {
      idle_.insert(next_);
      next_ += clients_;
    }
    const uint64_t process = *idle_.begin();
    idle_.erase(idle_.begin());
    open_[op.number] = process;
    return process;
  }

 private:
  uint64_t end(const OpEvent& op) {
    const auto open = open_.find(op.number);
    if (open == open_.end()) return next_;  // its invocation was not recorded
    const uint64_t process = open->second;
    open_.erase(open);
    if (op.phase != OpPhase::indeterminate) idle_.insert(process);
    return process;
  }

  std::string client_;
  uint64_t next_;
  uint64_t clients_;
  std::set<uint64_t> idle_;
  std::map<uint64_t, uint64_t> open_;  // by the operation's number
};

}  // namespace ordain::check
