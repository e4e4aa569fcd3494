// One run: a world driven through the safety phase, healed, and driven through the liveness phase,
// with its properties watching.
//
//   RunResult result = run(spec, seed);
//
// or step by step with Run, which is a copyable value like its world.
#pragma once

#include <map>
#include <memory>
#include <new>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/fault/story_note.h"
#include "sim/run/monitor.h"
#include "sim/run/run_spec.h"
#include "sim/world/world.h"

namespace ordain {

// undecided: no violation, but the run hit a limit, or a property could not judge it all.
BOOST_DEFINE_ENUM_CLASS(Verdict, pass, violation, undecided)

// How the liveness phase ended.
//   unchecked        it did not begin, a safety violation ended it, or it is undecided
//   on_time          every liveness property held within the bound
//   late             every one held within the grace period
//   missed_deadline  one was pending at the bound, and there is no grace period
//   never            one was still pending after the grace period
BOOST_DEFINE_ENUM_CLASS(LivenessOutcome, unchecked, on_time, late, missed_deadline, never)

struct LivenessResult {
  LivenessOutcome outcome = LivenessOutcome::unchecked;
  Duration waited{};           // from healing to the outcome
  uint64_t ok_operations = 0;  // those of RunResult::operations.ok that ended after healing
};

struct RunOptions {
  bool record_trace = false;
  bool record_history = false;
  bool stop_at_violation = true;
  Strategy* strategy = nullptr;                  // answers choices until the run heals; not owned
  std::vector<ChoiceRecord>* choices = nullptr;  // takes down each choice of the world; not owned
  StepObserver* steps = nullptr;                 // not owned
};

struct RunResult {
  uint64_t seed = 0;
  Digest128 digest;
  Verdict verdict = Verdict::pass;
  std::string undecided;  // why the verdict is undecided; empty otherwise
  std::vector<Violation> violations;
  Time virtual_time;
  uint64_t events = 0;
  MessageCounts messages;
  struct {
    uint64_t invoked = 0, ok = 0, failed = 0, indeterminate = 0;
  } operations;  // one without any completion at the end is indeterminate too
  std::map<std::string, uint64_t> faults;
  std::map<std::string, uint64_t> probes;
  SwarmDraw swarm;
  std::vector<StruckFault> struck;
  std::vector<NodeId> core;              // of the liveness phase; empty when it was not reached
  std::vector<TraceEvent> trace;         // with record_trace
  std::vector<OpRecord> history;         // with record_history
  std::map<std::string, Bytes> outputs;  // files that a job left, by name
  std::set<uint32_t> limited_rules{};    // the ids of crash rules that max_down restrained
  UnhandledMessages unhandled{};         // not part of the digest
  Undecided undecided_cause{};           // `undecided` as a value
  LivenessResult liveness{};
  std::vector<VerdictReason> objections{};   // of all rules that found too few successes
  std::map<std::string, uint64_t> damage{};  // how often a fault damaged each file pattern
  // The next two are those of the Report.
  std::map<std::string, uint64_t> known_failures{};
  bool lacks_model = false;
  std::vector<PowerLoss> power_losses{};  // one for each restart of a program after a power loss
  std::optional<Time> last_data_loss{};   // when a fault last dropped or refused a program's data
  std::vector<StoryNote> story_notes{};

  void set_undecided(Undecided cause);  // sets both fields
  void count(const OpEvent& op);
  // The verdict and all that it stands on, once the monitor has finished. `undecided` may say
  // already why the run did not come to its end.
  void conclude(const Monitor& monitor);
};

class Run {
 public:
  Run(const RunSpec& spec, uint64_t seed, RunOptions options = {});

  // Handles one event; false when the run has ended.
  bool step();
  // requires that step() returned false; moves the trace and history out
  RunResult finish();

  // Moves the end of a playground's run, and takes notice of the entries that it has gained.
  void set_end(Time time);
  // Handles one event of a playground. Returns false, and does not end the run, if none is due.
  bool step_before_end();

  enum class Phase : uint8_t { safety, liveness, ended };
  Phase phase() const { return phase_; }
  const World& world() const { return world_; }
  World& world() { return world_; }
  const std::vector<NodeId>& core() const { return result_.core; }  // empty until it heals
  // Why liveness cannot be checked, once the run has healed; "" if it can.
  const std::string& why_no_progress() const { return no_progress_; }
  const Report& report() const { return monitor_.report(); }

 private:
  World make_world(const RunSpec& spec, uint64_t seed);
  void observe();
  void begin_liveness();
  void heal();
  void follow_story();
  bool continue_story();
  void end_story();
  void end_phase();
  void reach_goals();
  void follow_eventual_invariants();
  void reach_deadline();
  void name_longer_setting();
  void extend_deadline();
  bool ends_alike_after_grace(const Report& at_bound) const;
  // run_recovery.cc
  void follow_recovery();
  void reach_cluster_deadline();
  void judge_recovery();

  void check_messages();
  void take_step();
  void give_up(bool overflows);
  void check_faults();
  void abandon(const std::bad_alloc& error);
  void end();
  void apply_run_rules(RunResult& out) const;
  bool can_progress(uint16_t group, const std::vector<NodeId>& nodes) const;
  std::vector<NodeId> sound_servers(uint16_t group) const;
  bool lacks_sound_quorum(uint16_t group) const;
  std::vector<NodeId> choose_core(uint16_t group);
  void widen_to_max_down(uint16_t group, std::vector<NodeId>& core) const;
  std::vector<std::vector<NodeId>> choose_cores();  // by group

  SwarmDraw swarm_;  // drawn while the world is made
  struct Size {
    uint32_t clients = 0;
    uint32_t quorum = 0;
    bool awaits_recovery = false;
    std::function<bool(const std::vector<NodeId>&)> can_progress;
  };
  std::vector<Size> sizes_;  // by group
  LivenessSpec liveness_;
  RunLimits limits_;
  uint64_t steps_ = 0;
  Time deadline_;
  Time story_end_ = deadline_;
  bool waits_at_end_ = false;
  RunOptions options_;
  World world_;
  Monitor monitor_;
  Phase phase_ = Phase::safety;
  RunResult result_;
  std::string no_progress_;
  bool abandoned_ = false;  // in the middle of a step
  Time healed_at_;
  uint32_t grace_periods_ = 0;  // that have begun
  EngineRules engine_;
  bool runs_programs_ = false;
  bool needs_response_ = true;  // false once a request has been answered
  std::string damaged_quorum_;  // why a pending liveness property is no violation; "" if it is one
  std::vector<SettingTime> long_settings_;
  // Set while the run has recovered, and goes on only to see that the eventual invariants hold.
  std::optional<Time> suspended_deadline_;
  std::shared_ptr<const RunSpec> cluster_;  // null unless a cluster's recovery is judged
  Undecided stuck_excuse_;  // why a cluster that does not recover is not at fault, if it is not
};

RunResult run(const RunSpec& spec, uint64_t seed, const RunOptions& options = {});

}  // namespace ordain
