// The master: hands map and reduce tasks to workers, notices who is lost, runs tasks again, and
// gives each reduce task's output its name exactly once (section 3).
//
// It knows what it wants each worker to do and tells it with every message (messages.h). What it
// must not forget is on its disk: outputs that have their names, and now and then a checkpoint of
// everything else (3.3).
#pragma once

#include <map>
#include <variant>
#include <vector>

#include "protocols/mapreduce/config.h"
#include "protocols/mapreduce/facts.h"
#include "protocols/mapreduce/task_table.h"
#include "protocols/mapreduce/worker.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain::mapreduce {

BOOST_DEFINE_FIXED_ENUM_CLASS(MasterTimer, uint8_t, ping)
BOOST_DEFINE_FIXED_ENUM_CLASS(MasterArea, uint8_t, life, checkpoint, commits)

struct Running {
  Assignment order;
  LocalTime since;
  BOOST_DESCRIBE_CLASS(Running, (), (order, since), (), ())
};

// A worker as the master knows it.
struct Seat {
  uint64_t life = 0;  // 0: it has not been heard yet
  LocalTime heard;
  bool lost = false;
  uint64_t located = 0;  // the version that it was told
  std::vector<Running> attempts;
  BOOST_DESCRIBE_CLASS(Seat, (), (life, heard, lost, located, attempts), (), ())
};

// The file of a reduce task has its name.
struct Commit {
  uint32_t round = 0;
  uint32_t task = 0;
  uint64_t attempt = 0;
  File file;
  Counters counters;
  BOOST_DESCRIBE_CLASS(Commit, (), (round, task, attempt, file, counters), (), ())
};

struct Checkpoint {
  uint32_t round = 0;
  File input;
  TaskTable maps;
  std::vector<uint64_t> lives;  // of the workers that have run them
  Counters counters;            // without those of commits
  BOOST_DESCRIBE_CLASS(Checkpoint, (), (round, input, maps, lives, counters), (), ())
};

struct Master {
  using Ctx = Context<Master>;
  using Config = mapreduce::Config;
  using Messages = std::variant<WorkerReport, AskOutput, BlockCloned>;
  using Timer = MasterTimer;
  using Area = MasterArea;
  using Records = std::variant<Life, Checkpoint, Commit, Located>;

  uint64_t life = 1;
  uint64_t issued = 0;  // attempts and orders, in this life
  std::vector<Seat> seats;
  uint32_t round = 0;
  File input;  // of the round: a block for each map task
  TaskTable maps;
  TaskTable reduces;
  std::vector<std::vector<uint32_t>> near;  // by worker: map tasks whose block it has
  Payload located;                          // a Located
  uint64_t version = 0;
  bool moved = false;                 // since it was made
  std::map<uint32_t, NodeId> clones;  // blocks of the input, and who is to keep another copy

  std::vector<File> files;  // the round's output, by reduce task
  uint64_t commits = 0;     // on the disk
  Counters map_counters;
  Counters reduce_counters;
  bool unsaved = false;  // a checkpoint would say more than the last one
  uint32_t pings = 0;    // since then
  bool finished = false;
  DiskDamage damage = DiskDamage::none;  // any other value: the master has halted
  BOOST_DESCRIBE_CLASS(Master, (),
                       (life, issued, seats, round, input, maps, reduces, near, located, version,
                        moved, clones, files, commits, map_counters, reduce_counters, unsaved,
                        pings, finished, damage),
                       (), ())

  Master(const Config& config, NodeId self);
  static Master recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const WorkerReport& report, NodeId from, Ctx& ctx);
  void on(const AskOutput& ask, NodeId from, Ctx& ctx);
  void on(const BlockCloned& cloned, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);

 private:
  Seat& seat(NodeId worker) { return seats[worker.value - 1]; }
  TaskTable& table(Kind kind) { return kind == Kind::map ? maps : reduces; }
  uint64_t next_number() { return (life << 32) + ++issued; }

  // A master that has begun its job has sent orders, or has found its earlier start on the disk.
  bool lacks_job(const Config& config) const {
    return config.awaits_submission && life == 1 && issued == 0;
  }

  // --- master.cc
  void start_job(Ctx& ctx);
  void lose(NodeId worker, Ctx& ctx);
  void order(NodeId worker, bool answer, Ctx& ctx);
  void order_everybody(bool answer, Ctx& ctx);
  void publish(Ctx& ctx);

  // --- scheduling.cc: who gets what
  bool offer(NodeId worker, Ctx& ctx);
  bool offer(Kind kind, NodeId worker, Ctx& ctx);
  void offer_everybody(Ctx& ctx);
  uint32_t choose_map(NodeId worker);
  void assign(Kind kind, uint32_t task, NodeId worker, Reason reason, Ctx& ctx);
  void start_backups(Kind kind, Ctx& ctx);
  bool has_room(Kind kind, const Seat& seat, const Config& config) const;

  // --- cloning.cc: copies of blocks instead of lost ones
  uint32_t copies_left(uint32_t block);
  NodeId choose_keeper(uint32_t block, const Ctx& ctx);
  void clone_blocks(Ctx& ctx);

  // --- results.cc: what has come of it
  void take(const Result& result, NodeId from, Ctx& ctx);
  void fail(const Result& result, NodeId from, Ctx& ctx);
  void complete_map(const Result& result, NodeId from, Ctx& ctx);
  void commit(const Result& result, NodeId from, Ctx& ctx);
  void give_up_others(const Result& result, Ctx& ctx);

  // --- rounds.cc: from one round to the next, and from one life to the next
  void begin_round(const Config& config);
  void end_round(Ctx& ctx);
  void find_near(const Config& config);
  void save(Ctx& ctx);
};

}  // namespace ordain::mapreduce
