// The blocks in which a campaign goes on. A strategy learns within one and begins the next afresh,
// so that blocks can be run apart: by the shards of a campaign, on as many machines as there are.
//
// Eight blocks of 128 runs, then blocks of 1024. Within a block runs are counted, and learned from,
// in batches that double.
#pragma once

#include <cstdint>

namespace ordain {

struct Block {
  uint64_t number = 0;
  uint64_t first = 0;
  uint64_t end = 0;
};
Block block_of(uint64_t run);

// Runs of programs are slow and few, so each is a block of its own unless it needs earlier runs.
enum class BlockSize : uint8_t { many_runs, one_run };
inline Block block_of(uint64_t run, BlockSize size) {
  return size == BlockSize::one_run ? Block{run, run, run + 1} : block_of(run);
}

// Where the batch ends that the run belongs to.
uint64_t batch_end(uint64_t run);

// The number-th of so many equal parts of a campaign, from 0. Of each scenario it has every so
// manieth block, beginning with another one each time.
struct Shard {
  uint32_t number = 0;
  uint32_t of = 1;
  bool has(uint64_t scenario, const Block& block) const {
    return (block.number + scenario) % of == number;
  }
};

}  // namespace ordain
