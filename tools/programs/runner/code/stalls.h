// Parks single threads at system calls and breakpoints, as the step's input requests. It also keeps
// the breakpoints of switches.h.
//
// An arrival that does not stall changes nothing that the program or the scheduler can observe. A
// list of a run's sampled stalls therefore repeats that run, although it needs other breakpoints.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/programs/runner/code/stall_sampler.h"
#include "tools/programs/runner/code/switches.h"
#include "tools/programs/runner/machine.h"

namespace ordain::runner {

bool has_stalled_thread(const Machine& machine);

// All functions require Machine::may_stall.
class Stalls {
 public:
  enum class Trap : uint8_t { foreign, passed, parked };

  // Touches no process. Throws RunAborted for a site that needs a missing library.
  void take_input(Machine& machine, const ProgramInput& input);
  std::vector<ThreadStall> take_begun() { return std::exchange(begun_, {}); }
  Switches* switches() { return switches_ ? &*switches_ : nullptr; }
  RecentSwitches take_switches(const Machine& machine);

  // Call it before the thread's Wait is cleared.
  void begin_turn(const Machine& machine, const Thread& thread);
  void before_resume(Machine& machine, Thread& thread, int signal);
  // Returns whether the thread is parked at the call at which it has stopped.
  bool parks_at_call(Machine& machine, Thread& thread, bool is_quiet);
  // Examines a stop with SIGTRAP.
  Trap take_trap(Machine& machine, Thread& thread);

 private:
  struct File {
    std::string path, library;  // the second is as in StallSite
    std::shared_ptr<const CodeSites> sites;
    // The offsets whose breakpoints were added or removed. A process catches up before it runs.
    std::vector<uint32_t> changes{};
  };
  struct Waiting {
    StallRequest request;  // `nth` counts down
    std::vector<SiteKey> keys{};
    uint64_t instant = 0;   // of the last arrival
    uint32_t arrivals = 0;  // at that instant
  };

  void begin_switches(const Machine& machine, uint64_t schedule);
  void add_request(const Machine& machine, const StallRequest& request, int64_t now);
  size_t number_of_file(const MappedCode& code);
  void sample_sites(size_t file);
  void resolve(Waiting& waiting, size_t file);
  void note_change(SiteKey key);
  bool is_watched(SiteKey key) const;
  std::optional<ThreadStall> arrive(SiteKey key, bool is_quiet = false);
  std::string place_text(SiteKey key) const;
  void describe(SiteKey key, ThreadStall& stall) const;
  void park(Machine& machine, Thread& thread, ThreadStall stall);

  std::vector<File> files_;
  std::vector<Waiting> waiting_;
  std::optional<StallSampler> sampler_;
  std::optional<Switches> switches_;
  std::vector<ThreadStall> begun_;
  uint64_t last_request_ = 0, instant_ = 0;
  bool needs_code_ = false, has_own_switch_ = false;

  // These three describe the running thread.
  bool blocks_trap_ = false;
  uint64_t resumes_at_ = 0;  // the breakpoint at which it was stalled, until its next call
  size_t quiet_calls_ = 0;   // in a row
};

}  // namespace ordain::runner
