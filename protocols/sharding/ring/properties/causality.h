// Which write replaces which, as the clients' own operations tell it, whatever the store makes of
// that: a write replaces all that its client had read or written of the key before.
#pragma once

#include <map>
#include <vector>

#include "protocols/sharding/ring/siblings.h"
#include "sim/check/by_node.h"
#include "sim/core/operation.h"

namespace ordain::ring_store {

class Causality {
 public:
  // A write counts from its invocation on. One that was acknowledged must not get lost.
  void on_operation(const OpRecord& record);
  void found(NodeId client, uint64_t key, int64_t value);
  void restarted(NodeId client);  // it has forgotten what it had seen

  bool was_written(uint64_t key, int64_t value) const;
  // Whether one of `some` is `other` or a successor of it. Without a key, values must be unique.
  bool any_covers(const std::vector<int64_t>& some, int64_t other, uint64_t key = 0) const;

  // Those acknowledged that no other acknowledged one replaces, by key.
  const std::map<uint64_t, std::vector<int64_t>>& acknowledged() const { return acknowledged_; }

 private:
  struct Write {
    Writer writer = 0;
    uint64_t count = 0;
    Clock clock;
  };
  friend class SiblingsConcurrent;

  static bool covers(const Write* later, const Write* earlier);
  const Write* find(int64_t value, uint64_t key) const;
  std::vector<const Write*> find_all(const std::vector<int64_t>& values, uint64_t key) const;
  Writer writer(NodeId client) const;

  std::map<std::pair<int64_t, uint64_t>, Write> writes_;  // by value and key
  ByNode<std::map<uint64_t, Clock>> seen_;                // by key
  std::map<NodeId, uint64_t> lives_;
  std::map<uint64_t, std::vector<int64_t>> acknowledged_;  // by key
};

}  // namespace ordain::ring_store
