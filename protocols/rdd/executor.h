// An executor: runs tasks, keeps what they make, and gives others what they need of it.
//
// All of it is lost with the process, but for blocks of the input, checkpoints and files, which lie
// on the disk.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "protocols/mapreduce/files/requests.h"
#include "protocols/rdd/config.h"
#include "protocols/rdd/driver.h"
#include "protocols/rdd/messages.h"
#include "protocols/rdd/store.h"
#include "sim/core/context.h"

namespace ordain::rdd {

BOOST_DEFINE_FIXED_ENUM_CLASS(ExecutorTimer, uint8_t, repeat, work, read)
BOOST_DEFINE_FIXED_ENUM_CLASS(ExecutorArea, uint8_t, start, blocks)

struct Attempt {
  TaskOrder order;
  bool begun = false;         // it knows what it needs
  std::set<BlockId> missing;  // of that
  std::vector<Block> given;   // in the order in which they came
  uint64_t bytes = 0;         // of these
  uint64_t far = 0;           // from other machines
  std::vector<Block> made;    // once its code has run: what it will keep when its time is over
  bool done = false;          // it is over; others may still have to get their copies
  TaskResult result;
  BOOST_DESCRIBE_CLASS(Attempt, (), (order, begun, missing, given, bytes, far, made, done, result),
                       (), ())
};

// Somebody who waits for blocks that are being read from the disk.
struct Reader {
  uint64_t attempt = 0;
  NodeId node;
  std::vector<BlockId> blocks;
  BOOST_DESCRIBE_CLASS(Reader, (), (attempt, node, blocks), (), ())
};

struct Executor {
  using Ctx = Context<Executor>;
  using Config = rdd::Config;
  using Messages = std::variant<TaskOrders, FetchBlocks, FetchedBlocks, StoreBlock, BlockStored>;
  using Timer = ExecutorTimer;
  using Area = ExecutorArea;
  using Records = std::variant<Start, WrittenBlock>;

  uint64_t life = 1;
  uint64_t orders = 0;   // the last ones
  uint64_t reports = 0;  // so far
  Directory directory;
  std::map<uint64_t, Attempt> attempts;
  std::map<uint64_t, TaskResult> results;  // until the driver has taken note
  Store store;
  uint64_t written = 0;                // blocks on the disk
  std::map<uint64_t, Reader> readers;  // by the number of the read
  uint64_t reads = 0;
  mapreduce::Requests<uint64_t> fetching;  // by attempt: what it misses
  mapreduce::Requests<std::pair<BlockId, NodeId>> copying;
  bool repeating = false;
  mapreduce::ActivityThrottle activity;
  DiskDamage damage = DiskDamage::none;  // any other value: the executor has halted
  BOOST_DESCRIBE_CLASS(Executor, (),
                       (life, orders, reports, directory, attempts, results, store, written,
                        readers, reads, fetching, copying, repeating, activity, damage),
                       (), ())

  Executor(const Config& config, NodeId) : store(config.memory) {}
  static Executor recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const TaskOrders& orders, NodeId from, Ctx& ctx);
  void on(const FetchBlocks& fetch, NodeId from, Ctx& ctx);
  void on(const FetchedBlocks& fetched, NodeId from, Ctx& ctx);
  void on(const StoreBlock& copy, NodeId from, Ctx& ctx);
  void on(const BlockStored& stored, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t number, Ctx& ctx);

 private:
  // --- executor.cc
  void report(Ctx& ctx);
  void report_computing(Ctx& ctx);
  void begin_anew(uint64_t driver, Ctx& ctx);
  void begin_all(Ctx& ctx);
  void repeat_later(Ctx& ctx);
  void ask_again(Ctx& ctx);

  // --- tasks.cc
  void begin(uint64_t number, Ctx& ctx);
  NodeId holder_of(const BlockId& id, uint32_t asked, const Ctx& ctx) const;
  void fetch(uint64_t number, uint32_t asked, Ctx& ctx);
  std::set<NodeId> unreachable(const Ctx& ctx) const;
  void check_holders(Ctx& ctx);
  void fail(uint64_t number, const Missing& missing, Ctx& ctx);
  void run_if_complete(uint64_t number, Ctx& ctx);
  void finish(uint64_t number, Ctx& ctx);
  void tell_done(Ctx& ctx);

  // --- blocks.cc
  const Block* find(const BlockId& id, Block& input, const Ctx& ctx) const;
  void serve(const Reader& reader, Ctx& ctx);
  void keep(const Block& block, uint64_t attempt, Ctx& ctx);
  void tell_kept(const Entry& entry, Ctx& ctx) const;
  bool make_room_for(const Block& block, Ctx& ctx);
  void spread(const Block& block, Ctx& ctx);
  void copy(const BlockId& id, NodeId to, Ctx& ctx);
  void copied(const BlockId& id, NodeId to, Ctx& ctx);
  void remove(const BlockId& file, Ctx& ctx);
};

}  // namespace ordain::rdd
