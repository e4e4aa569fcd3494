#include "protocols/rdd/ready_tasks.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/base/rng.h"

namespace ordain::rdd {
namespace {

constexpr uint32_t kQueuedExecutors = 4;

// Each is near a random set of the executors, which may be empty.
std::vector<ReadyTask> random_tasks(uint32_t stage, uint32_t count) {
  std::vector<ReadyTask> out;
  for (uint32_t partition = 0; partition < count; ++partition) {
    ReadyTask& task = out.emplace_back(ReadyTask{0, stage, partition, {}});
    for (uint32_t executor = 1; executor <= kQueuedExecutors; ++executor) {
      if (below(draw(stage, partition * 8 + executor), 3) == 0) task.near.emplace_back(executor);
    }
  }
  return out;
}

TEST(ReadyTasks, AnExecutorGetsTheTaskThatAScanWouldFind) {
  std::vector<ReadyTask> list = random_tasks(1, 200);
  StageQueue queue;
  for (const ReadyTask& task : list) queue.add(task);
  for (uint64_t turn = 0; !list.empty(); ++turn) {
    const NodeId executor(static_cast<uint32_t>(1 + below(draw(7, turn), kQueuedExecutors)));
    const auto first = std::find_if(list.begin(), list.end(), [&](const ReadyTask& task) {
      return task.near.empty() || std::count(task.near.begin(), task.near.end(), executor) > 0;
    });
    ASSERT_EQ(queue.first_for(executor).has_value(), first != list.end());
    if (first == list.end()) continue;
    ASSERT_EQ(queue.first_for(executor), first->partition);
    EXPECT_EQ(queue.take(first->partition).near, first->near);
    list.erase(first);
  }
  EXPECT_TRUE(queue.tasks().empty());
}

// The driver asks for these instead of visiting the tasks.
TEST(ReadyTasks, EachNearExecutorIsVisitedOnceHoweverManyTasksThereAre) {
  StageQueue queue;
  for (ReadyTask& task : random_tasks(1, 5000)) queue.add(std::move(task));
  uint32_t visits = 0;
  for (NodeId at = queue.next_near(NodeId(0)); at.valid(); at = queue.next_near(at)) ++visits;
  EXPECT_EQ(visits, kQueuedExecutors);
}

// Saved runs have the digest of a list, and stories look into one.
TEST(ReadyTasks, AreEncodedAndShownAsTheListThatWasPlanned) {
  std::vector<ReadyTask> list = random_tasks(5, 3);
  for (const ReadyTask& task : random_tasks(2, 1)) list.push_back(task);
  ReadyTasks ready;
  for (const ReadyTask& task : list) ready.add(task);
  EXPECT_EQ(hash_of(ready), hash_of(list));
  EXPECT_EQ(to_json(ready), to_json(list));
  ready.take(1, 0);
  EXPECT_EQ(ready.queues().size(), 1U);
  EXPECT_EQ(ready.size(), 3U);
}

}  // namespace
}  // namespace ordain::rdd
