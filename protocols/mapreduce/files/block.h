// A small file service, as the paper's jobs have beneath them (Ghemawat, Gobioff and Leung, The
// Google File System, 2003): files are lists of blocks, and each block lies on the disks of several
// workers. The master knows which file has which blocks; workers keep them, write them and read
// them from each other.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "protocols/mapreduce/job/tasks.h"
#include "sim/base/bytes.h"
#include "sim/base/describe.h"
#include "sim/base/id.h"

namespace ordain::mapreduce {

struct BlockId {
  uint64_t attempt = 0;  // that has written it; 0: it was there from the beginning
  uint32_t number = 0;   // in the input, or in what the attempt wrote
  friend constexpr auto operator<=>(const BlockId&, const BlockId&) = default;
  BOOST_DESCRIBE_CLASS(BlockId, (), (attempt, number), (), ())
};
std::string display_name(const BlockId& id);
std::string_view display_pattern(const BlockId* type);

// Where a block is to be had: most of these have it.
struct Block {
  BlockId id;
  uint64_t size = 0;
  Source source;
  std::vector<NodeId> holders;
  BOOST_DESCRIBE_CLASS(Block, (), (id, size, source, holders), (), ())
};
using File = std::vector<Block>;

// On a worker's disk.
struct KeptBlock {
  BlockId id;
  Bytes text;
  BOOST_DESCRIBE_CLASS(KeptBlock, (), (id, text), (), ())
};

// --- what workers and the user's program say to each other about blocks
struct ReadBlock {
  BlockId id;
};
struct BlockText {
  BlockId id;
  Bytes text;
};
struct WriteBlock {
  BlockId id;
  Bytes text;
};
struct BlockWritten {
  BlockId id;
};

// --- the master asks a worker to keep one more copy, which these have
struct CloneBlock {
  BlockId id;
  std::vector<NodeId> holders;
};
struct BlockCloned {
  BlockId id;
};
BOOST_DESCRIBE_STRUCT(ReadBlock, (), (id))
BOOST_DESCRIBE_STRUCT(BlockText, (), (id, text))
BOOST_DESCRIBE_STRUCT(WriteBlock, (), (id, text))
BOOST_DESCRIBE_STRUCT(BlockWritten, (), (id))
BOOST_DESCRIBE_STRUCT(CloneBlock, (), (id, holders))
BOOST_DESCRIBE_STRUCT(BlockCloned, (), (id))

}  // namespace ordain::mapreduce
