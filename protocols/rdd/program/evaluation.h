// Makes a partition of a dataset from what a task was given, through all narrow dependencies on the
// way: what section 5.1 calls pipelining.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "protocols/rdd/program/task.h"

namespace ordain::rdd {

class Evaluation {
 public:
  // `out` gets what is made beside the partition itself.
  Evaluation(const Program& program, const std::vector<Block>& given, const TaskOptions& options,
             TaskOutput& out);

  // Throws TooMuchData.
  Bytes partition(const PartitionId& id);
  Arguments arguments_of(const Call& call) const;

 private:
  bool is_given(const PartitionId& id) const;
  template <class Visit>
  void for_each_narrow_parent(const PartitionId& id, const Visit& visit) const;
  std::optional<PartitionId> missing_parent(const PartitionId& id) const;
  void evaluate(const PartitionId& id);
  Tallies tallies_behind(const PartitionId& id) const;
  Bytes make(const Dataset& dataset, const PartitionId& id, Elements& out);
  Bytes readable(const PartitionId& id);
  void note_join(uint32_t dataset, bool matched);
  void make_each(const Dataset& dataset, const Bytes& from, Elements& out);
  void gather(const Dataset& dataset, const Dependency& parent, uint32_t partition,
              std::vector<Element>& to);

  const Program& program_;
  const std::vector<Block>& given_;
  std::map<BlockId, const Block*> blocks_;  // those given, but no pieces
  std::map<PartitionId, Bytes> made_;
  std::map<PartitionId, size_t> kept_;  // where in out_.kept
  uint64_t bytes_ = 0;                  // produced so far
  TaskOptions options_;
  TaskOutput& out_;
};

}  // namespace ordain::rdd
