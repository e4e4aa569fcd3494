// A task as a pure function: from what it was given to what it makes. Executors run it, and so does
// the serial evaluation, one task after the other.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "protocols/rdd/program/lineage.h"
#include "protocols/rdd/program/screening.h"

namespace ordain::rdd {

// What was counted while each partition was made. A partition counts once, however often it is
// made and whoever reads it.
using Tallies = std::map<PartitionId, Counts>;
void add(const Tallies& more, Tallies& to);

struct Block {
  BlockId id;
  Bytes data;
  Tallies tallies;  // from making it: whoever reads it may be the first to tell the driver
  BOOST_DESCRIBE_CLASS(Block, (), (id, data, tallies), (), ())
};

struct TaskOutput {
  std::vector<Bytes> pieces;  // for each partition of the reader; what an action is told is one
  Bytes file;                 // save: what is written
  uint64_t content = 0;       // of all elements of both, in whatever order
  uint64_t parsed = 0;        // bytes of text that became elements
  uint64_t worked = 0;        // bytes of elements that went through transformations
  std::vector<Block> kept;    // partitions of persistent datasets that were made on the way
  Tallies tallies;
  Findings findings{};
};

struct TaskOptions {
  uint64_t salt = 0;  // other salts draw other samples (the planted bug rd.cache_diverges)
  bool screens_output = false;  // for the findings, which only the serial evaluation reports
};

// `given`: all that needs_of() names, in the order in which it came. Throws TooMuchData.
TaskOutput run_task(const Program& program, uint32_t stage, uint32_t partition,
                    const std::vector<Block>& given, const TaskOptions& options);

// What an action's partitions come to, and what the driver makes of it.
Bytes result_of(const Program& program, uint32_t action, const std::vector<Bytes>& partitions,
                const std::vector<Bytes>& variables, Findings* findings = nullptr);

}  // namespace ordain::rdd
