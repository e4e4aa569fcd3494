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
#include "sim/run/phases.h"
#include "sim/run/run_spec.h"
#include "sim/run/story_pacer.h"
#include "sim/world/world.h"

namespace ordain {

// undecided: no violation, but the run hit a limit, or a property could not judge it all.
BOOST_DEFINE_ENUM_CLASS(Verdict, pass, violation, undecided)

// How the liveness phase ended.
//   unchecked        it did not begin, a safety violation ended it, it is undecided, or the run has
//                    no liveness property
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
  detail::TraceSelector* filter = nullptr;       // internal
};

namespace detail {
struct RunNotes {
  bool lacks_liveness_property = false;      // although its liveness phase is on
  bool ends_in_recovery = false;             // a running server has not reported its recovery fact
  std::map<std::string, uint64_t> inputs{};  // see Report::note_input
  std::vector<Site> unsent_overrides{};      // those of messages that were never sent
  std::optional<std::vector<FactEvent>> step_facts{};  // see ScriptedSteps; set by execute()
};
}  // namespace detail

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
  std::shared_ptr<StoryAccount> story_account{};  // null without a story
  detail::RunNotes detail{};

  void set_undecided(Undecided cause);  // sets both fields
  void count(const OpEvent& op);
  // The verdict and all that it stands on, once the monitor has finished. `undecided` may say
  // already why the run did not come to its end.
  void conclude(const Monitor& monitor);
};

namespace detail {

class Healer;
struct PolicyContext;

// A run's own copy of its policy.
class OwnedPolicy {
 public:
  explicit OwnedPolicy(const RunSpec& spec);
  OwnedPolicy(const OwnedPolicy& other);
  OwnedPolicy(OwnedPolicy&& other) noexcept;
  OwnedPolicy& operator=(OwnedPolicy other) noexcept;
  ~OwnedPolicy();
  RunPolicy* operator->() const { return policy_.get(); }

 private:
  std::unique_ptr<RunPolicy> policy_;
};

}  // namespace detail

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
  Phase phase() const {
    if (phases_.is(detail::RunPhase::ended)) return Phase::ended;
    return phases_.is_healed() ? Phase::liveness : Phase::safety;
  }
  const World& world() const { return world_; }
  World& world() { return world_; }
  const std::vector<NodeId>& core() const { return result_.core; }  // empty until it heals
  // Why liveness cannot be checked, once the run has healed; "" if it can.
  const std::string& why_no_progress() const { return no_progress_; }
  const Report& report() const { return monitor_.report(); }

 private:
  using State = detail::RunPhase;

  void take_step();
  void observe();
  detail::PolicyContext context();
  void follow_policy();
  void check_limits();
  bool continues_after_end() const;

  // These change the phase.
  void reach_stop();
  void end_phase();
  void begin_recovery();
  void excuse_dead_clients();
  void reach_goals();
  void follow_eventual_invariants();
  void reach_deadline();
  void cancel_liveness();
  void abandon(const std::bad_alloc& error);
  void end_early();

  bool is_livelock();
  Duration next_grace() const;
  bool ends_alike_after_grace(const Report& at_bound, Duration grace) const;
  bool is_unanswered() const;
  bool ends_at_violations() const;
  void apply_run_rules();
  void note_unchecked_recovery();

  SwarmDraw swarm_;  // drawn while the world is made
  RunOptions options_;
  World world_;
  Monitor monitor_;
  detail::RunPhases phases_;
  detail::StoryPacer pacer_;
  detail::OwnedPolicy policy_;
  std::shared_ptr<const detail::Healer> healer_;
  RunLimits limits_;
  std::vector<SettingTime> long_settings_;
  std::string expected_violation_;
  RunResult result_;
  std::map<std::pair<NodeId, uint64_t>, OpRecord> open_operations_;  // of clients that can die
  uint64_t steps_ = 0;
  uint64_t last_advance_ = 0;  // the latest step that is known to have brought progress, or time
  Time last_check_;            // of the limits
  std::string no_progress_, damaged_quorum_;  // see Healer::Outcome
  bool needs_response_;                       // false once a request has been answered
  bool is_disturbed_;       // by a swarm, or by a fault before the latest indeterminate operation
  bool abandoned_ = false;  // in the middle of a step
};

RunResult run(const RunSpec& spec, uint64_t seed, const RunOptions& options = {});

}  // namespace ordain
