// The tasks whose input is all there, in queues by stage and by executor: the driver finds the next
// task for an executor without looking at the others.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/json_writer.h"

namespace ordain::rdd {

struct ReadyTask {
  uint32_t action = 0;  // for whose sake
  uint32_t stage = 0;
  uint32_t partition = 0;
  std::vector<NodeId> near;  // who has what it reads; none: it does not matter
  BOOST_DESCRIBE_CLASS(ReadyTask, (), (action, stage, partition, near), (), ())
};

// The ready tasks of one stage. The lowest partition goes first.
class StageQueue {
 public:
  void add(ReadyTask task);
  ReadyTask take(uint32_t partition);

  const std::map<uint32_t, ReadyTask>& tasks() const { return tasks_; }
  const ReadyTask& first() const { return tasks_.begin()->second; }
  // The first partition whose input is near the executor, or near nobody.
  std::optional<uint32_t> first_for(NodeId executor) const;
  // The lowest executor above `after` that is near a task's input; kNoNode if there is none.
  NodeId next_near(NodeId after) const;
  bool has_task_near_nobody() const { return first_near(kNoNode).has_value(); }

 private:
  std::optional<uint32_t> first_near(NodeId executor) const;

  std::map<uint32_t, ReadyTask> tasks_;           // by partition
  std::set<std::pair<NodeId, uint32_t>> nearby_;  // executor and partition; kNoNode: near nobody
};

// As part of a state, it is the list of its tasks.
class ReadyTasks {
 public:
  // Requires that the tasks of a stage come together.
  void add(ReadyTask task);
  ReadyTask take(size_t queue, uint32_t partition);
  void clear() { queues_.clear(); }

  bool empty() const { return queues_.empty(); }
  size_t size() const;
  // In the order in which they were planned. None is empty.
  const std::vector<StageQueue>& queues() const { return queues_; }

  void encode(Encoder& out) const { ordain::encode(out, list()); }
  using JsonShape = std::vector<ReadyTask>;
  void write_json(JsonWriter& out) const { ordain::write_json(out, list()); }

 private:
  std::vector<ReadyTask> list() const;

  std::vector<StageQueue> queues_;
};

}  // namespace ordain::rdd
