// Some states with consecutive numbers, and the work on them that any thread may do.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/explore/exhaustive/global_model.h"
#include "sim/explore/exhaustive/state_block.h"
#include "sim/explore/exhaustive/visited_set.h"

namespace ordain {

inline constexpr uint32_t kSliceBits = 7, kSliceStates = 1U << kSliceBits;

// How a state was first reached. A path is found again by making the same moves from the start.
struct Origin {
  uint32_t parent : kSliceBits;      // its place in its slice
  uint32_t place : 32 - kSliceBits;  // among the parent's moves, or among the initial states
};
// Those of a block of states.
struct Origins {
  uint32_t first_parent = Move::kNone;  // the number of the slice's first state, if there is one
  std::vector<Origin> list{};
};

// Some states of a block, which have yet to be expanded.
struct OpenStates {
  std::shared_ptr<const PackedBlock> block;
  uint32_t first_number = 0;  // of the block
  uint32_t begin = 0, end = 0;
  uint32_t depth = 0;
};

// A search takes each slice of a batch through these steps, in this order (see search.h).
struct alignas(64) Slice {
  // Lists the moves of the states of `input` as far as the model knows them.
  void expand(const GlobalModel& model);
  // Sorts the moves' hashes into lanes, each of which has its own shards of the visited set.
  void route();
  // Adds the hashes of one lane to the set, and keeps only those that were new.
  void visit(uint32_t lane, VisitedSet& visited);
  // Builds the new states, in the order of their moves.
  void collect(const GlobalModel& model);

  struct Parent {
    StateWords words;
    uint32_t number = 0;
    uint32_t first = 0, end = 0;  // in `moves`
  };
  struct Candidate {
    uint64_t value;  // with `shard`, an entry of the set
    uint32_t shard;
    uint32_t move;
  };
  struct alignas(64) Lane {
    std::vector<Candidate> candidates;
  };

  std::vector<OpenStates> input;
  StateBlock unpacked;
  std::vector<Parent> parents;
  std::vector<uint32_t> unsettled;  // the parents with an unknown move or a violation
  Moves moves;
  std::vector<Lane> lanes;
  std::vector<uint8_t> is_new;  // by move

  StateBlock built;  // its capacity is used again
  std::vector<Origin> built_origins;
  std::shared_ptr<const PackedBlock> output;
  Origins origins;  // of the output
  uint64_t transitions = 0;
  uint64_t most_moves = 0, most_words = 0;  // of one parent
};

}  // namespace ordain
