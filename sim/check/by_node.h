// A value for each node, default-made when first asked for: the commonest shape of a property's
// ledger. A vector, as nodes are numbered from 0.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/base/hash.h"
#include "sim/base/id.h"
#include "sim/base/node_bits.h"

namespace ordain {

template <class T>
class ByNode {
 public:
  T& operator[](NodeId node) {
    if (node.value >= values_.size()) return grow_to(node);
    return values_[node.value];
  }
  const std::vector<T>& values() const { return values_; }
  std::vector<T>& values() { return values_; }

  // Only those that were ever set to anything, under their nodes' numbers (Encoder::renaming).
  void encode(Encoder& out) const {
    std::map<uint32_t, const T*> set;
    for (uint32_t i = 0; i < values_.size(); ++i) {
      const Renaming* renaming = out.renaming();
      const bool renamed = renaming != nullptr && i < renaming->size();
      if (hash_of(values_[i]) != hash_of(T{})) set[renamed ? (*renaming)[i] : i] = &values_[i];
    }
    out.word(set.size());
    for (const auto& [node, value] : set) {
      out.word(node);
      ordain::encode(out, *value);
    }
  }

 private:
  // Apart, so that asking for a node is small enough to be inlined.
  [[gnu::noinline]] T& grow_to(NodeId node) {
    values_.resize(node.value + 1);
    return values_.back();
  }

  std::vector<T> values_;
};

// In a property's or a story's sentence, where n1 is the first node of the group, and "n1, n3".
// Whoever shows the sentence gives them their names (GroupNames).
inline std::string name_of(NodeId node) {
  return std::string("n").append(std::to_string(node.value + 1));
}
inline std::string names_of(const NodeBits& nodes) {
  std::string out;
  nodes.for_each([&](NodeId node) { out.append(out.empty() ? "" : ", ").append(name_of(node)); });
  return out;
}

}  // namespace ordain
