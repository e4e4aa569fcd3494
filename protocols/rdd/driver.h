// The driver: runs the program, one job for each action. It knows the lineage of every partition,
// and so what has to be there before a task can run, and what has to be made again when an executor
// dies (sections 4 and 5.1).
//
// It knows what it wants each executor to do and tells it with every message (messages.h). If it
// crashes, the program starts anew, as in the paper.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "protocols/mapreduce/files/requests.h"
#include "protocols/mapreduce/task_table.h"
#include "protocols/rdd/config.h"
#include "protocols/rdd/facts.h"
#include "protocols/rdd/messages.h"
#include "protocols/rdd/ready_tasks.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain::rdd {

using mapreduce::TaskTable;

BOOST_DEFINE_FIXED_ENUM_CLASS(DriverTimer, uint8_t, ping)
BOOST_DEFINE_FIXED_ENUM_CLASS(DriverArea, uint8_t, start, submitted)

// How often a node has started.
struct Start {
  uint64_t life = 0;
  BOOST_DESCRIBE_CLASS(Start, (), (life), (), ())
};

// The number of actions that a story has submitted. A restarted driver runs them again.
struct Submitted {
  uint32_t actions = 0;
  BOOST_DESCRIBE_CLASS(Submitted, (), (actions), (), ())
};

struct RunningTask {
  TaskOrder order;
  LocalTime since;
  BOOST_DESCRIBE_CLASS(RunningTask, (), (order, since), (), ())
};

// An executor as the driver knows it.
struct Seat {
  uint64_t life = 0;      // 0: it has not been heard yet
  uint64_t reported = 0;  // the number of its last report
  LocalTime heard;
  bool lost = false;
  uint64_t directory = 0;  // the version that it was told
  std::vector<RunningTask> attempts;
  std::vector<KeptBlock> kept;
  bool excluded = false;     // see exclusion.cc
  uint32_t pings_alive = 0;  // since it was last lost, up to a limit
  BOOST_DESCRIBE_CLASS(Seat, (),
                       (life, reported, heard, lost, directory, attempts, kept, excluded,
                        pings_alive),
                       (), ())

  bool available() const { return !lost && !excluded; }
};

using PeerLink = std::pair<NodeId, NodeId>;  // the executor that fetches, and the holder
struct FailedLink {
  uint32_t pings_left = 0;  // for which it is avoided
  uint32_t failures = 0;
  BOOST_DESCRIBE_CLASS(FailedLink, (), (pings_left, failures), (), ())
};

// How a stage is getting on (messages.h).
struct StageTry {
  uint32_t retry = 0;
  std::map<uint32_t, uint32_t> attempts;  // by partition: how many there were
  BOOST_DESCRIBE_CLASS(StageTry, (), (retry, attempts), (), ())
};

// The stages that each long job still needs, by action. An empty backlog adds nothing to a digest.
struct Backlog {
  std::map<uint32_t, std::set<uint32_t>> stages;
  uint32_t submitted = 0;               // in a story, only so many actions may start
  std::map<uint32_t, Bytes> results{};  // of a story's finished jobs, in case a reply is lost

  void encode(Encoder& out) const {
    if (!stages.empty()) ordain::encode(out, stages);
    if (submitted > 0) ordain::encode(out, submitted);
    if (!results.empty()) ordain::encode(out, results);
  }
  using JsonShape = decltype(stages);
  void write_json(JsonWriter& out) const { ordain::write_json(out, stages); }
};

struct Driver {
  using Ctx = Context<Driver>;
  using Config = rdd::Config;
  using Messages = std::variant<ExecutorReport, FetchBlocks, FetchedBlocks, SubmitJob>;
  using Timer = DriverTimer;
  using Area = DriverArea;
  using Records = std::variant<Start, Directory, Submitted>;

  uint64_t life = 1;
  uint64_t issued = 0;  // attempts, orders and directories, in this life
  std::vector<Seat> seats;
  std::vector<TaskTable> stages;
  std::vector<StageTry> tries;                     // by stage
  std::map<uint32_t, std::vector<Bytes>> answers;  // by action that runs: of each partition
  std::vector<uint32_t> jobs;                      // actions that run
  std::set<uint32_t> done;                         // actions
  bool ended = false;                              // the program
  std::vector<Bytes> variables;
  Tallies tallies;
  std::vector<uint64_t> valid_from;  // by dataset: the first attempt whose partitions still count
  Datasets cut;                      // whose lineage is

  std::map<uint32_t, std::vector<BlockId>> files;  // by action that saves: of each partition
  std::map<BlockId, Bytes> texts;                  // of those that the user has read
  mapreduce::Requests<BlockId> reading;

  bool moved = false;  // what there is has changed, and so what can run
  Backlog backlog;
  ReadyTasks ready;
  std::map<uint32_t, LocalTime> ready_since;  // by stage: the first time that a task could run
  Payload directory;                          // a Directory
  uint64_t version = 0;

  std::map<PeerLink, FailedLink> failed_links;
  DiskDamage damage = DiskDamage::none;  // any other value: the driver has halted
  BOOST_DESCRIBE_CLASS(Driver, (),
                       (life, issued, seats, stages, tries, answers, jobs, done, ended, variables,
                        tallies, valid_from, cut, files, texts, reading, moved, ready, ready_since,
                        directory, version, failed_links, damage, backlog),
                       (), ())

  Driver(const Config& config, NodeId self);
  static Driver recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const ExecutorReport& report, NodeId from, Ctx& ctx);
  void on(const FetchBlocks& fetch, NodeId from, Ctx& ctx);
  void on(const FetchedBlocks& fetched, NodeId from, Ctx& ctx);
  void on(const SubmitJob& request, NodeId from, Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);

 private:
  Seat& seat(NodeId executor) { return seats[executor.value - 1]; }
  uint64_t next_number() { return (life << 32) + ++issued; }
  template <class Visit>
  void for_each_seat(Visit visit) {
    for (NodeId executor(1); executor.value <= seats.size(); ++executor.value)
      visit(executor, seat(executor));
  }

  // --- driver.cc
  void define(Ctx& ctx) const;
  void order(NodeId executor, bool answer, Ctx& ctx);
  // Everything that may follow from what has changed; `heard` is told in any case.
  void go_on(NodeId heard, Ctx& ctx);

  // --- planning.cc: what can run
  void start_jobs(Ctx& ctx);
  void replan();
  bool restores_checkpoint(const Seat& seat) const;
  void plan(Ctx& ctx);
  void plan_job(uint32_t action, Directory& now, std::set<uint32_t>& seen, const Config& config);
  std::set<uint32_t> want(uint32_t action, uint32_t stage, Directory& now, std::set<uint32_t>& seen,
                          const Config& config);
  Needs needs(uint32_t stage, uint32_t partition, Directory& now, const Config& config) const;
  bool can_run(const Needs& needs, const Directory& now) const;
  std::vector<NodeId> near(const Needs& needs, const Directory& now, const Config& config) const;

  // --- scheduling.cc: who gets what
  bool has_room(const Seat& seat, const Config& config) const;
  bool has_waited(const StageQueue& queue, Ctx& ctx) const;
  NodeId next_taker(NodeId after, Ctx& ctx);
  void offer(NodeId executor, Ctx& ctx);
  std::optional<ReadyTask> take_best(NodeId executor, Ctx& ctx);
  void start(const ReadyTask& task, NodeId executor, Reason reason, Ctx& ctx);
  void speculate(Ctx& ctx);

  // --- results.cc: what has come of it, and what is lost
  void take(const TaskResult& result, NodeId from, Ctx& ctx);
  bool is_mistaken(const TaskOrder& order, const Config& config) const;
  void complete(const TaskResult& result, NodeId from, Ctx& ctx);
  void fetch_failed(const TaskResult& result, NodeId from, Ctx& ctx);
  void give_up(uint32_t stage, uint32_t partition, Ctx& ctx);
  void lose(NodeId executor, Ctx& ctx);
  uint32_t abandon_work(NodeId executor, Ctx& ctx);
  void reopen_lost_checkpoints(uint32_t stage, Ctx& ctx);
  void lose_output(uint32_t stage, uint32_t partition, Ctx& ctx);
  void roll_back(uint32_t shuffle, Ctx& ctx);

  // --- exclusion.cc: executors that cannot reach each other
  void note_unreachable(NodeId reader, NodeId holder);
  void update_exclusions(Ctx& ctx);

  // --- jobs.cc: what an action comes to
  void end_job(uint32_t action, Ctx& ctx);
  void cut_lineage(uint32_t dataset, Ctx& ctx);
  void end_program_if_done(Ctx& ctx);
  bool is_unwanted(const KeptBlock& block) const;
  void read(const BlockId& file, uint32_t asked, Ctx& ctx);
  void show_if_read(uint32_t action, Ctx& ctx);

  // --- submit.cc
  void accept_jobs(uint32_t end, Ctx& ctx);
  void finish_submission(uint32_t action, const Bytes& elements, Ctx& ctx);
};

}  // namespace ordain::rdd
