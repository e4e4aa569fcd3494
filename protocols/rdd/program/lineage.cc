#include "protocols/rdd/program/lineage.h"

#include <vector>

#include "sim/base/assert.h"

namespace ordain::rdd {
namespace {

void need_variables(const Call& call, Needs& needs) {
  for (const uint32_t variable : call.variables)
    needs.blocks.insert({BlockKind::variable, variable, 0, 0});
}

}  // namespace

PartitionId united(const Program& program, const Dataset& dataset, uint32_t partition) {
  size_t parent = 0;
  while (partition >= program.datasets[dataset.parents[parent].dataset].partitions)
    partition -= program.datasets[dataset.parents[parent++].dataset].partitions;
  return {dataset.parents[parent].dataset, partition};
}

Needs needs_of(const Program& program, uint32_t stage, uint32_t partition, const IsKept& is_kept) {
  Needs out;
  const Stage& wanted = program.stages.at(stage);  // a message may say anything
  SIM_ASSERT(partition < program.tasks_of(stage));
  if (wanted.shuffles() && program.datasets[wanted.reader].bounds != kNone)
    out.blocks.insert({BlockKind::variable, program.datasets[wanted.reader].bounds, 0, 0});
  std::set<PartitionId> seen;
  std::vector<PartitionId> open{{wanted.dataset, partition}};
  while (!open.empty()) {
    const PartitionId next = open.back();
    open.pop_back();
    if (seen.contains(next)) continue;
    if (!open.empty()) seen.insert(next);  // only another open path can come here again
    const Dataset& dataset = program.datasets[next.dataset];
    if (dataset.kept() && is_kept(next)) {
      out.blocks.insert({BlockKind::kept, next.dataset, next.number, 0});
      continue;
    }
    need_variables(dataset.call, out);
    if (dataset.operation == Operation::text)
      out.blocks.insert({BlockKind::input, 0, dataset.first_block + next.number, 0});
    if (dataset.operation == Operation::union_of) {
      open.push_back(united(program, dataset, next.number));
      continue;
    }
    for (const Dependency& parent : dataset.parents) {
      if (parent.wide()) {
        out.shuffled.insert({parent.shuffle, next.number});
      } else {
        open.push_back({parent.dataset, next.number});
      }
    }
  }
  return out;
}

// A dataset's number is higher than those of its parents.
std::vector<bool> descendants_of(const Program& program, uint32_t shuffle, const Datasets& cut) {
  std::vector<bool> out(program.datasets.size());
  for (uint32_t dataset = 0; dataset < out.size(); ++dataset) {
    if (cut.count(dataset) > 0) continue;
    for (const Dependency& parent : program.datasets[dataset].parents) {
      if (parent.shuffle == shuffle || out[parent.dataset]) out[dataset] = true;
    }
  }
  return out;
}

void mark_ancestors(const Program& program, uint32_t dataset, std::vector<bool>& marked) {
  std::vector<uint32_t> open{dataset};
  while (!open.empty()) {
    const uint32_t next = open.back();
    open.pop_back();
    if (marked[next]) continue;
    marked[next] = true;
    for (const Dependency& parent : program.datasets[next].parents) open.push_back(parent.dataset);
  }
}

}  // namespace ordain::rdd
