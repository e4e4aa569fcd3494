// What the core of a replicated log owes once it has healed: a leader, and all that was decided.
#pragma once

#include <algorithm>
#include <vector>

#include "sim/check/by_node.h"

namespace ordain::kv {

// An Epoch is a term or a ballot; Epoch{} is none.
template <class Epoch>
class CoreLeaders {
 public:
  struct Standing {
    Epoch reached{};
    Epoch leads{};
    bool led() const { return Epoch{} < leads && leads >= reached; }
  };
  Standing& operator[](NodeId server) { return servers_[server]; }
  void heal(const std::vector<NodeId>& core) { core_ = core; }

  // The highest of those of the core that count.
  Standing of_core(const auto& counts) const {
    Standing out;
    for (NodeId node : core_) {
      if (node.value >= servers_.values().size() || !counts(node)) continue;
      const Standing& its = servers_.values()[node.value];
      out = {std::max(out.reached, its.reached), std::max(out.leads, its.leads)};
    }
    return out;
  }
  Standing of_core() const {
    return of_core([](NodeId) { return true; });
  }

 private:
  ByNode<Standing> servers_;
  std::vector<NodeId> core_;
};

class CatchingUp {
 public:
  explicit CatchingUp(uint32_t servers) : servers_(servers) {}
  void decided(uint64_t index) { highest_ = std::max(highest_, index); }
  void stands_at(NodeId server, uint64_t index) {
    applied_[server] = index;
    if (!behind_.empty() && index >= goal_) std::erase(behind_, server);
  }
  void heal(const std::vector<NodeId>& core) {
    goal_ = highest_;
    for (NodeId node : core) {
      if (node.value < servers_ && applied_[node] < goal_) behind_.push_back(node);
    }
  }

  const std::vector<NodeId>& behind() const { return behind_; }
  // The first index that it lacks; requires that it is behind.
  uint64_t next_of(NodeId server) const { return applied_.values()[server.value] + 1; }
  // "3 but needs 7"; requires that it is behind.
  std::string how_far(NodeId server) const {
    return std::to_string(applied_.values()[server.value]) + " but needs " + std::to_string(goal_);
  }

 private:
  uint32_t servers_;
  ByNode<uint64_t> applied_;
  uint64_t highest_ = 0;        // decided so far
  uint64_t goal_ = 0;           // the same at the healing
  std::vector<NodeId> behind_;  // servers of the core that have not got there
};

}  // namespace ordain::kv
