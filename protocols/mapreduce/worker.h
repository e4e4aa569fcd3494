// A worker: runs map and reduce tasks, keeps blocks of files, and gives others what they need of
// both.
//
// What map tasks have made is lost with the process; blocks stay on the disk (section 3.3).
#pragma once

#include <map>
#include <utility>
#include <variant>
#include <vector>

#include "protocols/mapreduce/config.h"
#include "protocols/mapreduce/files/damage.h"
#include "protocols/mapreduce/files/requests.h"
#include "protocols/mapreduce/messages.h"
#include "protocols/mapreduce/progress.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain::mapreduce {

BOOST_DEFINE_FIXED_ENUM_CLASS(WorkerTimer, uint8_t, repeat, work, read)
BOOST_DEFINE_FIXED_ENUM_CLASS(WorkerArea, uint8_t, life, blocks)

// How often a node has started.
struct Life {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(Life, (), (number), (), ())
};

struct MapAttempt {
  Assignment order;
  Bytes text;  // of its block, once it was read
  BOOST_DESCRIBE_CLASS(MapAttempt, (), (order, text), (), ())
};

struct ReduceAttempt {
  Assignment order;
  std::map<NodeId, std::vector<uint32_t>> wanted;  // map tasks whose pieces are missing, by worker
  std::map<uint32_t, Bytes> pieces;                // by map task
  uint64_t bytes = 0;                              // of all pieces
  uint64_t far = 0;                                // of those from other workers
  bool shuffled = false;
  Result result;              // once it has run: told when its output is written
  std::vector<Bytes> output;  // by block
  BOOST_DESCRIBE_CLASS(ReduceAttempt, (),
                       (order, wanted, pieces, bytes, far, shuffled, result, output), (), ())
};

// Somebody who wants a block that is being read from the disk.
struct Reader {
  BlockId block;
  NodeId node;
  friend bool operator==(const Reader&, const Reader&) = default;
  BOOST_DESCRIBE_CLASS(Reader, (), (block, node), (), ())
};

struct Worker {
  using Ctx = Context<Worker>;
  using Config = mapreduce::Config;
  using Messages = std::variant<Orders, ReadBlock, BlockText, WriteBlock, BlockWritten, ReadPieces,
                                Pieces, CloneBlock>;
  using Timer = WorkerTimer;
  using Area = WorkerArea;
  using Records = std::variant<Life, KeptBlock, Located>;

  uint64_t life = 1;
  uint64_t orders = 0;  // the last ones
  uint32_t round = 0;
  Located located;
  std::map<uint64_t, MapAttempt> maps;  // by attempt, as the next two
  std::map<uint64_t, ReduceAttempt> reduces;
  std::map<uint64_t, Result> results;           // until the master has taken note
  std::map<uint32_t, std::vector<Bytes>> made;  // by map task: a piece for each reduce task
  std::map<BlockId, Bytes> blocks;
  uint64_t written = 0;                // blocks, ever
  std::map<uint64_t, Reader> readers;  // by the number of the read
  uint64_t reads = 0;
  std::map<BlockId, std::vector<NodeId>> clones;  // to be kept here, too, and who has them

  Requests<BlockId> reading;
  Requests<std::pair<uint64_t, NodeId>> fetching;  // an attempt's pieces from a worker
  Requests<std::pair<BlockId, NodeId>> writing;
  bool repeating = false;
  ActivityThrottle activity;
  DiskDamage damage = DiskDamage::none;  // any other value: the worker has halted
  BOOST_DESCRIBE_CLASS(Worker, (),
                       (life, orders, round, located, maps, reduces, results, made, blocks, written,
                        readers, reads, clones, reading, fetching, writing, repeating, activity,
                        damage),
                       (), ())

  Worker(const Config&, NodeId) {}
  static Worker recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const Orders& orders, NodeId from, Ctx& ctx);
  void on(const ReadBlock& read, NodeId from, Ctx& ctx);
  void on(const BlockText& text, NodeId from, Ctx& ctx);
  void on(const WriteBlock& write, NodeId from, Ctx& ctx);
  void on(const BlockWritten& written, NodeId from, Ctx& ctx);
  void on(const CloneBlock& clone, NodeId from, Ctx& ctx);
  void on(const ReadPieces& read, NodeId from, Ctx& ctx);
  void on(const Pieces& pieces, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t number, Ctx& ctx);

 private:
  // --- worker.cc
  void report(Ctx& ctx);
  void report_computing(Ctx& ctx);
  void repeat_later(Ctx& ctx);
  void ask_again(Ctx& ctx);
  std::vector<uint64_t> unwanted_attempts(const Orders& now) const;
  void give_up(uint64_t attempt, Ctx& ctx);
  // Empty: it is not here.
  Bytes text_of(const BlockId& id, const Ctx& ctx) const;
  void serve(uint64_t read, Ctx& ctx);
  bool keep(const BlockId& id, const Bytes& text, Ctx& ctx);

  // --- map_task.cc
  void start_map(const Assignment& order, Ctx& ctx);
  std::vector<NodeId> holders_of(const BlockId& id) const;
  void read(const BlockId& id, uint32_t asked, Ctx& ctx);
  void finish_map(const MapAttempt& attempt, Ctx& ctx);

  // --- reduce_task.cc
  void start_reduce(const Assignment& order, Ctx& ctx);
  void suspend_old_fetches();
  void resume_fetches(Ctx& ctx);
  void want_pieces(uint64_t number, ReduceAttempt& attempt, Ctx& ctx);
  void fetch(uint64_t number, NodeId from, Ctx& ctx);
  uint64_t take(ReduceAttempt& attempt, const Pieces& pieces, NodeId from);
  void shuffle_on(ReduceAttempt& attempt, Ctx& ctx);
  void finish_reduce(ReduceAttempt& attempt, Ctx& ctx);
  void write_output(ReduceAttempt& attempt, std::string text, Ctx& ctx);
  void write(const BlockId& id, NodeId holder, Ctx& ctx);
  void wait_no_longer(const BlockId& id, NodeId holder, Ctx& ctx);
  void output_on(uint64_t number, Ctx& ctx);
};

}  // namespace ordain::mapreduce
