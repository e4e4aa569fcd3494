// The options and the result of one run, for callers that need nothing of its world.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/trace.h"
#include "sim/disk/power_loss.h"
#include "sim/fault/story_note.h"
#include "sim/fault/struck_fault.h"
#include "sim/net/message_counts.h"
#include "sim/run/run_spec.h"

namespace ordain {

class Monitor;
class StepObserver;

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
  bool omits_digest = false;                     // internal; see Trace::omit_digest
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
  std::shared_ptr<StoryAccount> story_account{};  // null without a story
  bool lacks_liveness_property = false;           // although its liveness phase is on
  bool ends_in_recovery = false;             // a running server has not reported its recovery fact
  std::map<std::string, uint64_t> inputs{};  // see Report::note_input
  std::vector<Site> unsent_overrides{};      // those of messages that were never sent
  std::optional<std::vector<FactEvent>> step_facts{};  // see ScriptedSteps; set by execute()
  uint64_t history_hash = 0;  // of all operations, whether or not `history` has them

  void set_undecided(Undecided cause);  // sets both fields
  void count(const OpEvent& op);
  // The verdict and all that it stands on, once the monitor has finished. `undecided` may say
  // already why the run did not come to its end.
  void conclude(const Monitor& monitor);
};

RunResult run(const RunSpec& spec, uint64_t seed, const RunOptions& options = {});

// The first difference between two runs of one seed (verify.h).
struct Divergence {
  uint64_t event = 0;
  NodeId node;
  Time time;
  std::string what;  // "message RequestVote n1>n2#3 was {...} once and {...} the other time"
  std::string text() const { return "event " + std::to_string(event) + ": " + what; }
};

// A step in which a mutant has acted (planted_steps.h).
struct PlantedStep {
  uint32_t step = 0;   // of the run; 0: its beginning
  uint64_t event = 0;  // in it, the first that is another, or leaves its node in another state
  NodeId node;
  Time time;
};

}  // namespace ordain
