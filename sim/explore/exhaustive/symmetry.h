// Symmetry reduction (Ip and Dill, "Better Verification Through Symmetry", 1996): where servers are
// alike, a state stands for all that come from it by renaming them.
//
// Nothing is renamed in fact. Each local state, message and ledger has a key for each permutation
// of the servers: the hash of its encoding under it (Encoder::rename_nodes). A state's hash comes
// from the least of the sums of its keys, which is the same for all of its renamings.
#pragma once

#include <vector>

#include "sim/explore/exhaustive/state_hash.h"
#include "sim/explore/exhaustive/step_graph.h"

namespace ordain {

class Symmetry {
 public:
  static constexpr uint32_t kMostServers = 6;

  // Throws InputError where renaming cannot be followed: into histories, into facts that wait for a
  // disk, into the order of FIFO links.
  Symmetry(const StepGraph& graph, bool has_fifo_links);

  // Computes the keys of what is new in the graph.
  void extend(const StepGraph& graph);
  StateHash hash_of(StateWords state, uint32_t nodes, uint32_t first_message) const;

 private:
  using Keys = std::vector<StateHash>;  // by number, and then by permutation
  void extend(const StepGraph& graph, StatePart part, uint64_t count, Keys& keys) const;

  std::vector<Renaming> permutations_;
  Keys locals_, ledgers_, messages_;
};

}  // namespace ordain
