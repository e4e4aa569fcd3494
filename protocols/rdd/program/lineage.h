// Lineage at work: what has to be there before a task can run (section 4). From the partition that
// it is to make one goes back through narrow dependencies, and stops where something is kept, at
// shuffles, and at the input.
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <set>
#include <vector>

#include "protocols/rdd/program/dataset.h"

namespace ordain::rdd {

// Everything that executors and the driver give to each other.
BOOST_DEFINE_FIXED_ENUM_CLASS(BlockKind, uint8_t, input, kept, piece, variable, file)
struct BlockId {
  BlockKind kind = BlockKind::input;
  uint32_t of = 0;         // a dataset, a variable, or the stage that has made it
  uint32_t partition = 0;  // input: which block
  uint64_t piece = 0;      // for which partition of the next dataset; file: its name
  friend constexpr auto operator<=>(const BlockId&, const BlockId&) = default;
  BOOST_DESCRIBE_CLASS(BlockId, (), (kind, of, partition, piece), (), ())
};
std::string display_summary(const BlockId& id);

struct PartitionId {
  uint32_t dataset = 0;
  uint32_t number = 0;
  friend constexpr auto operator<=>(const PartitionId&, const PartitionId&) = default;
  BOOST_DESCRIBE_CLASS(PartitionId, (), (dataset, number), (), ())
};

// What one partition of a dataset gets from a shuffle: a piece of each partition before it.
struct Shuffled {
  uint32_t stage = 0;
  uint32_t piece = 0;
  friend constexpr auto operator<=>(const Shuffled&, const Shuffled&) = default;
};

struct Needs {
  std::set<BlockId> blocks;  // but no pieces
  std::set<Shuffled> shuffled;
};

using IsKept = std::function<bool(const PartitionId&)>;

Needs needs_of(const Program& program, uint32_t stage, uint32_t partition, const IsKept& is_kept);

// The i-th partition of a dataset that unites others: whose it is.
PartitionId united(const Program& program, const Dataset& dataset, uint32_t partition);

using Datasets = std::set<uint32_t>;
// By dataset, whether it depends on what `shuffle` has made. Those whose lineage is cut depend on
// nothing.
std::vector<bool> descendants_of(const Program& program, uint32_t shuffle, const Datasets& cut);

// Marks `dataset` and all that it depends on. The ancestors of a marked dataset must be marked.
void mark_ancestors(const Program& program, uint32_t dataset, std::vector<bool>& marked);

}  // namespace ordain::rdd
