// All logs that servers have reported, as a tree of prefix hashes. The end of a log then identifies
// its entries, even after the server has compacted or overwritten them.
#pragma once

#include <map>
#include <vector>

#include "protocols/raft/properties/ghost_log.h"

namespace ordain::raft {

class PrefixTree {
 public:
  // `parent` is the prefix hash at the previous index.
  void add(uint64_t index, uint64_t hash, uint64_t parent) {
    if (index >= first_.size()) first_.resize(2 * index + 1);
    if (first_[index].hash == GhostLog::kUnknown) first_[index] = {hash, parent};
    if (first_[index].hash != hash) forks_.try_emplace({index, hash}, parent);
  }

  // Returns false if the log that ends at `end` is known to lack the prefix.
  template <class Prefix>
  bool may_extend(Prefix end, const Prefix& prefix) const {
    if (end.index < prefix.index) return false;
    if (end.index > prefix.index && is_only_prefix(prefix.index, prefix.prefix_hash)) return true;
    for (; end.index > prefix.index && end.prefix_hash != GhostLog::kUnknown; --end.index)
      end.prefix_hash = parent_of(end.index, end.prefix_hash);
    return end.prefix_hash == prefix.prefix_hash || end.prefix_hash == GhostLog::kUnknown ||
           prefix.prefix_hash == GhostLog::kUnknown;
  }

 private:
  struct Link {
    uint64_t hash = GhostLog::kUnknown;
    uint64_t parent = GhostLog::kUnknown;
  };

  bool is_first(uint64_t index, uint64_t hash) const {
    return index < first_.size() && first_[index].hash == hash;
  }
  bool is_only_prefix(uint64_t index, uint64_t hash) const {
    const auto fork = forks_.lower_bound({index, 0});
    return is_first(index, hash) && (fork == forks_.end() || fork->first.first != index);
  }
  uint64_t parent_of(uint64_t index, uint64_t hash) const {
    if (is_first(index, hash)) return first_[index].parent;
    const auto fork = forks_.find({index, hash});
    return fork == forks_.end() ? GhostLog::kUnknown : fork->second;
  }

  std::vector<Link> first_;                                  // by index
  std::map<std::pair<uint64_t, uint64_t>, uint64_t> forks_;  // other parents, by index and hash
};

}  // namespace ordain::raft
