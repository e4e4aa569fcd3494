#include "protocols/rdd/ready_tasks.h"

#include <algorithm>

namespace ordain::rdd {

void StageQueue::add(ReadyTask task) {
  if (task.near.empty()) nearby_.emplace(kNoNode, task.partition);
  for (const NodeId executor : task.near) nearby_.emplace(executor, task.partition);
  const uint32_t partition = task.partition;
  tasks_.emplace(partition, std::move(task));
}

ReadyTask StageQueue::take(uint32_t partition) {
  ReadyTask task = std::move(tasks_.extract(partition).mapped());
  if (task.near.empty()) nearby_.erase({kNoNode, partition});
  for (const NodeId executor : task.near) nearby_.erase({executor, partition});
  return task;
}

std::optional<uint32_t> StageQueue::first_near(NodeId executor) const {
  const auto found = nearby_.lower_bound({executor, 0});
  if (found == nearby_.end() || found->first != executor) return std::nullopt;
  return found->second;
}

std::optional<uint32_t> StageQueue::first_for(NodeId executor) const {
  const std::optional<uint32_t> own = first_near(executor);
  const std::optional<uint32_t> any = first_near(kNoNode);
  if (own && any) return std::min(*own, *any);
  return own ? own : any;
}

NodeId StageQueue::next_near(NodeId after) const {
  const auto found = nearby_.lower_bound({NodeId(after.value + 1), 0});
  return found == nearby_.end() ? kNoNode : found->first;
}

void ReadyTasks::add(ReadyTask task) {
  if (queues_.empty() || queues_.back().first().stage != task.stage) queues_.emplace_back();
  queues_.back().add(std::move(task));
}

ReadyTask ReadyTasks::take(size_t queue, uint32_t partition) {
  ReadyTask task = queues_[queue].take(partition);
  if (queues_[queue].tasks().empty())
    queues_.erase(queues_.begin() + static_cast<ptrdiff_t>(queue));
  return task;
}

size_t ReadyTasks::size() const {
  size_t out = 0;
  for (const StageQueue& queue : queues_) out += queue.tasks().size();
  return out;
}

std::vector<ReadyTask> ReadyTasks::list() const {
  std::vector<ReadyTask> out;
  for (const StageQueue& queue : queues_) {
    for (const auto& [partition, task] : queue.tasks()) out.push_back(task);
  }
  return out;
}

}  // namespace ordain::rdd
