// What a run must keep: it is as if the program had run on one machine, and of what a failure takes
// away only that is made again which is lost (Zaharia et al., 2012, section 2).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "protocols/rdd/config.h"
#include "protocols/rdd/facts.h"
#include "protocols/rdd/output_losses.h"
#include "sim/check/hears.h"
#include "sim/check/job_goal.h"

namespace ordain::rdd {

struct ResultEqualsSerial : Hears<ResultEqualsSerial, JobEnded, OutputRead> {
  static constexpr PropertyText kText{"result_equals_serial",
                                      "each action's result equals that of serial evaluation"};
  explicit ResultEqualsSerial(const Config& config)
      : program(config.plan), expected(config.expected) {}
  void on(const JobEnded& ended, const FactEvent& at, Report& report);
  void on(const OutputRead& read, const FactEvent& at, Report& report);
  void compare(uint32_t action, const Outline& result, const FactEvent& at, Report& report);
  std::shared_ptr<const Program> program;
  std::shared_ptr<const Reference> expected;

  std::string diagnose_violation(const FinalState& state) const override;
  std::optional<uint32_t> wrong_action{};  // the first one
};

struct AccumulatorsExact : Hears<AccumulatorsExact, ProgramEnded> {
  static constexpr PropertyText kText{
      "accumulators_exact", "accumulators include each task once, however often it was executed"};
  explicit AccumulatorsExact(const Config& config) : expected(config.expected) {}
  void on(const ProgramEnded& ended, const FactEvent& at, Report& report);
  std::shared_ptr<const Reference> expected;

  std::string diagnose_violation(const FinalState& state) const override;
};

struct OnlyLostMadeAgain
    : HearsLosses<OnlyLostMadeAgain, ProgramStarted, TaskStarted, TaskEnded, StageRolledBack> {
  static constexpr PropertyText kText{"only_lost_made_again",
                                      "a partition is recomputed only if it is lost (section 2.1)"};
  OnlyLostMadeAgain() = default;
  explicit OnlyLostMadeAgain(const Config& config) : losses(output_losses(config)) {}
  void on(const ProgramStarted&, const FactEvent&, Report&) {
    there.clear();
    missing.clear();
    holders.clear();
  }
  void on(const TaskStarted& started, const FactEvent& at, Report& report);
  void on(const TaskEnded& ended, const FactEvent&, Report&);
  void on(const auto&, const FactEvent& at, Report&) { follow_losses(at); }
  void follow_losses(const FactEvent& at);
  void finish(Report& report) override;
  void on(const StageRolledBack& rolled_back, const FactEvent&, Report&) {
    std::erase_if(there, [&](const Output& output) { return output.first == rolled_back.stage; });
  }

  std::set<Output> there;
  std::set<Output> missing{};  // lost, and not yet recomputed
  std::map<Output, NodeId> holders{};
  OutputLosses losses{};
  std::optional<Violation> repeated_result{};  // the first one
  BOOST_DESCRIBE_CLASS(OnlyLostMadeAgain, (), (there, missing, holders, losses), (), ())
};

struct OneCommitAPartition
    : HearsLosses<OneCommitAPartition, ProgramStarted, TaskStarted, TaskGivenUp, TaskEnded,
                  StageRolledBack, FileDeleted, FileWritten> {
  static constexpr PropertyText kText{
      "one_commit_a_partition",
      "only one attempt at each partition commits, and never an abandoned one"};
  explicit OneCommitAPartition(const Config& config)
      : program(config.plan), losses(output_losses(config)) {}
  void on(const ProgramStarted&, const FactEvent&, Report&) {
    committed.clear();
    running.clear();
  }
  void on(const TaskStarted& started, const FactEvent&, Report&) {
    running.insert({{started.stage, started.partition}, started.executor});
  }
  void on(const TaskGivenUp& given_up, const FactEvent&, Report&) {
    running.erase({{given_up.stage, given_up.partition}, given_up.executor});
  }
  void on(const TaskEnded& ended, const FactEvent& at, Report& report);
  void on(const auto&, const FactEvent& at, Report&) { follow_losses(at); }
  void follow_losses(const FactEvent& at);
  void on(const StageRolledBack& rolled_back, const FactEvent&, Report&) {
    std::erase_if(committed,
                  [&](const auto& entry) { return entry.first.first == rolled_back.stage; });
  }
  void on(const FileDeleted& deleted, const FactEvent& at, Report& report);
  void on(const FileWritten& written, const FactEvent& at, Report&) {
    deleted_files.erase({{written.stage, written.partition}, written.file, at.node});
  }

  struct Commit {
    NodeId executor;
    uint64_t file = 0;
  };
  std::shared_ptr<const Program> program;
  std::map<Output, Commit> committed;
  std::set<std::pair<Output, NodeId>> running;
  std::set<std::tuple<Output, uint64_t, NodeId>> deleted_files{};
  OutputLosses losses;
};

struct ShuffleComplete : Hears<ShuffleComplete, ProgramStarted, TaskStarted, TaskEnded, OutputLost,
                               ExecutorLost, StageRolledBack> {
  static constexpr PropertyText kText{
      "shuffle_complete",
      "a task starts only when all its shuffle input is available on live executors"};
  explicit ShuffleComplete(const Config& config) : program(config.plan) {}
  void on(const ProgramStarted&, const FactEvent&, Report&) { holders.clear(); }
  void on(const TaskStarted& started, const FactEvent& at, Report& report);
  void on(const TaskEnded& ended, const FactEvent&, Report&) {
    holders[{ended.stage, ended.partition}] = ended.executor;
  }
  void on(const OutputLost& lost, const FactEvent&, Report&) {
    holders.erase({lost.stage, lost.partition});
  }
  void on(const ExecutorLost& lost, const FactEvent&, Report&) {
    std::erase_if(holders, [&](const auto& entry) { return entry.second == lost.executor; });
  }
  void on(const StageRolledBack& rolled_back, const FactEvent&, Report&) {
    std::erase_if(holders,
                  [&](const auto& entry) { return entry.first.first == rolled_back.stage; });
  }

  std::shared_ptr<const Program> program;
  std::map<Output, NodeId> holders;
};

struct LineageDeterminism : Hears<LineageDeterminism, InputRead, TaskEnded> {
  static constexpr PropertyText kText{"lineage_determinism",
                                      "a recomputed partition has the same elements (section 2.1)"};
  explicit LineageDeterminism(const Config& config) : program(config.plan) {}
  void on(const TaskEnded& ended, const FactEvent& at, Report& report);
  void on(const InputRead& read, const FactEvent& at, Report&) {
    inputs[{{read.stage, read.partition}, at.node}] = read.bytes;
  }

  std::shared_ptr<const Program> program;
  std::map<Output, uint64_t> contents;
  // These decide only what a report says: the bytes that each executor, and the first attempt,
  // read.
  std::map<std::pair<Output, NodeId>, uint64_t> inputs{};
  std::map<Output, uint64_t> first_inputs{};
};

struct Recoverable : Hears<Recoverable, PartitionKept, LineageCut> {
  static constexpr PropertyText kText{
      "recoverable",
      "a dataset's lineage is truncated only after all its partitions are checkpointed"};
  explicit Recoverable(const Config& config) : program(config.plan) {}
  void on(const PartitionKept& kept, const FactEvent&, Report&) {
    uint64_t& last = written[{kept.dataset, kept.partition}];
    if (kept.durable) last = std::max(last, kept.attempt);
  }
  void on(const LineageCut& cut, const FactEvent& at, Report& report);

  std::shared_ptr<const Program> program;
  std::map<PartitionId, uint64_t> written;  // by which attempt: the last one
};

struct EndsInTime : Hears<EndsInTime, ProgramEnded> {
  static constexpr PropertyText kText{
      "ends_in_time",
      "the program finishes within the time that `within` sets, despite stragglers"};
  explicit EndsInTime(const Config& config) : within(config.within) {}
  bool asks_for_progress() const override { return within > Duration{}; }
  bool measures_time() const override { return asks_for_progress(); }
  void on(const ProgramEnded& ended, const FactEvent& at, Report& report);

  Duration within;
  BOOST_DESCRIBE_CLASS(EndsInTime, (), (within), (), ())
};

// While the driver and one executor are left, and a copy of each block that nobody can make again.
// A node that has halted is not left.
struct ProgramEnds : Hears<ProgramEnds, JobEnded, ProgramStarted, ProgramEnded, PartitionKept,
                           FileWritten, TaskEnded, LineageCut, TaskStarted, Computing, Serving,
                           ExecutorLost, ExecutorReturned, DataLimitExceeded, Halted, JobSubmitted>,
                     WorkWatcher,
                     JobGoal {
  static constexpr PropertyText kText{
      "program_ends", "all actions finish as long as the driver and one executor survive",
      PropertyKind::eventually};
  explicit ProgramEnds(const Config& settings)
      : config(settings),
        tasks(settings.lost_after + settings.locality_wait, settings.ping, settings.copies()) {}
  void on(const ProgramStarted&, const FactEvent& at, Report&);
  void on(const PartitionKept& kept, const FactEvent& at, Report&) {
    if (kept.durable)
      holders[{BlockKind::kept, kept.dataset, kept.partition, 0}][at.node] = kept.attempt;
  }
  void on(const FileWritten& file, const FactEvent& at, Report&) {
    holders[{BlockKind::file, file.stage, file.partition, file.file}][at.node] = file.file;
  }
  void on(const TaskEnded& ended, const FactEvent& at, Report&);
  void on(const LineageCut& cut, const FactEvent&, Report&) {
    for (uint32_t i = 0; i < config.plan->datasets[cut.dataset].partitions; ++i)
      need({BlockKind::kept, cut.dataset, i, 0}, cut.since);
  }
  void on(const JobSubmitted& job, const FactEvent&, Report&) {
    submitted = std::max(submitted, job.action + 1);
  }
  void on(const JobEnded&, const FactEvent&, Report&) { ++jobs; }
  void on(const ProgramEnded&, const FactEvent&, Report&) { done = true; }
  void on(const TaskStarted& started, const FactEvent& at, Report&);
  void on(const Computing& computing, const FactEvent& at, Report&) {
    tasks.on_computing({computing.stage, computing.partition}, at.time);
  }
  void on(const Serving&, const FactEvent& at, Report&) { tasks.on_activity(at.time); }
  void on(const ExecutorLost& gone, const FactEvent&, Report&) { lost.insert(gone.executor); }
  void on(const ExecutorReturned& back, const FactEvent&, Report&) { lost.erase(back.executor); }
  void on(const DataLimitExceeded& exceeded, const FactEvent&, Report& report);
  void on(const Halted&, const FactEvent& at, Report&);
  void on_heal(const std::vector<NodeId>& core) override;
  bool core_suffices(const std::vector<NodeId>& core) const override;
  bool reached() const override;
  std::string pending() const override;
  std::string diagnose_violation(const FinalState& state) const override;
  std::string pending_signature() const override;
  std::string progress(Time now) const override { return tasks.evidence(now); }
  bool ends_job(const Fact& fact) const override { return fact.is<ProgramEnded>(); }
  void watch(const PendingWork& work) override;

  void need(const BlockId& block, uint64_t since);
  bool is_left(NodeId node, const std::vector<NodeId>& core) const;

  Config config;
  std::map<BlockId, std::map<NodeId, uint64_t>> holders;  // of what is written down, by whom
  std::map<BlockId, uint64_t> needed;                     // of it: by this attempt or a later one
  uint64_t jobs = 0;
  bool done = false;
  mapreduce::JobProgress tasks;
  std::set<NodeId> lost;  // as the driver knows it
  std::set<NodeId> halted;
  std::vector<NodeId> healed;  // empty before healing
  bool excused = false;        // the program cannot end, through no fault of the protocol
  uint32_t submitted = 0;      // jobs, by a story's client
};

}  // namespace ordain::rdd
