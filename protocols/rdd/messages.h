// What driver and executors say to each other. Both say all that there is, again and again: the
// driver which attempts it wants an executor to run, the executor what has come of them and what it
// keeps. So a message may be lost, come twice or late, and the next one makes up for it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/rdd/program/task.h"
#include "sim/base/id.h"
#include "sim/core/payload.h"

namespace ordain::rdd {

// Who has what, as far as tasks may need it now.
struct Directory {
  uint64_t version = 0;
  std::map<uint32_t, std::vector<NodeId>> shuffled;  // by stage: who has each partition's pieces
  std::map<PartitionId, std::vector<NodeId>> kept;
  Datasets cut;                    // whose lineage is: they can be read, and not made
  std::set<NodeId> unavailable{};  // lost or excluded: they get no copies
  BOOST_DESCRIBE_CLASS(Directory, (), (version, shuffled, kept, cut, unavailable), (), ())

  // Whether the partition is read where it is, or will be again.
  bool has(const PartitionId& id) const { return cut.count(id.dataset) > 0 || kept.count(id) > 0; }
};

// An attempt at a task. A stage is tried again when one of its tasks could not read what was to be
// there; the attempts at each partition are then counted from 0 again, as Spark does.
struct TaskOrder {
  uint64_t attempt = 0;  // of all in the program: no other one has this number
  uint32_t action = 0;   // for whose sake
  uint32_t stage = 0;
  uint32_t partition = 0;
  uint32_t retry = 0;      // of the stage
  uint32_t number = 0;     // of the attempts at this partition
  uint64_t directory = 0;  // the first version that it may go by
  BOOST_DESCRIBE_CLASS(TaskOrder, (), (attempt, action, stage, partition, retry, number, directory),
                       (), ())
};

struct TaskOrders {
  uint64_t number = 0;              // the highest one holds
  bool answer = false;              // a ping
  std::vector<TaskOrder> attempts;  // all that the executor is to run; any others are given up
  std::vector<BlockId> unwanted;    // files that it may delete
  Payload directory;                // if it has news for the executor
  BOOST_DESCRIBE_CLASS(TaskOrders, (), (number, answer, attempts, unwanted, directory), (), ())
};

// A fetch has failed: this executor does not have the block any more, or is silent.
struct Missing {
  BlockId block;
  NodeId holder;
  BOOST_DESCRIBE_CLASS(Missing, (), (block, holder), (), ())
};

struct TaskResult {
  TaskOrder order;
  Bytes answer;  // to an action
  BlockId file;  // save: what it has written
  uint64_t content = 0;
  Tallies tallies;
  std::optional<Missing> failed;
  BOOST_DESCRIBE_CLASS(TaskResult, (), (order, answer, file, content, tallies, failed), (), ())
};

// A partition of a persistent dataset, or a file.
struct KeptBlock {
  BlockId id;
  uint64_t attempt = 0;  // that has made it
  BOOST_DESCRIBE_CLASS(KeptBlock, (), (id, attempt), (), ())
};

struct ExecutorReport {
  uint64_t life = 0;                // counts the executor's starts: what it had before is gone
  uint64_t number = 0;              // the highest one holds
  uint64_t directory = 0;           // the version that it knows
  std::vector<TaskResult> results;  // of attempts that are still among its orders
  std::vector<KeptBlock> kept;
  std::set<NodeId> unreachable{};  // executors that have not answered its fetches for long
  BOOST_DESCRIBE_CLASS(ExecutorReport, (), (life, number, directory, results, kept, unreachable),
                       (), ())
};

// --- between executors, and to the driver for variables
struct FetchBlocks {
  uint64_t attempt = 0;
  std::vector<BlockId> blocks;
  bool overdue = false;  // a holder that is still reading its disk says so with an empty answer
  BOOST_DESCRIBE_CLASS(FetchBlocks, (), (attempt, blocks, overdue), (), ())
};
struct FetchedBlocks {
  uint64_t attempt = 0;
  std::vector<Block> blocks;
  std::vector<BlockId> missing;
  BOOST_DESCRIBE_CLASS(FetchedBlocks, (), (attempt, blocks, missing), (), ())
};

// A copy, for whoever persists on several machines.
struct StoreBlock {
  Block block;
  uint64_t attempt = 0;
  BOOST_DESCRIBE_CLASS(StoreBlock, (), (block, attempt), (), ())
};
struct BlockStored {
  BlockId block;
  BOOST_DESCRIBE_CLASS(BlockStored, (), (block), (), ())
};

// A story's client asks the driver to run the program up to this job, and for the job's result.
struct SubmitJob {
  uint32_t job = 0;
  BOOST_DESCRIBE_CLASS(SubmitJob, (), (job), (), ())
};
struct JobReply {
  uint32_t job = 0;
  Bytes elements;
  BOOST_DESCRIBE_CLASS(JobReply, (), (job, elements), (), ())
};

std::string display_summary(const JobReply& reply);
std::string display_summary(const TaskOrder& order);
std::string display_summary(const TaskOrders& orders);
std::string display_summary(const TaskResult& result);
std::string display_summary(const ExecutorReport& report);
std::string display_summary(const FetchBlocks& fetch);
std::string display_summary(const FetchedBlocks& fetched);

}  // namespace ordain::rdd
