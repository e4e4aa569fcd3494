// Switches threads at synchronising instructions, in no virtual time.
//
// A switch holds its thread back for some turns of the others, or until none of them is ready. A
// held thread stays ready, so the step goes on and no timeout can expire because of it.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "tools/programs/runner/code/python_handovers.h"
#include "tools/programs/runner/code/spin_yields.h"
#include "tools/programs/runner/code/stall_sampler.h"
#include "tools/programs/runner/machine.h"

namespace ordain::runner {

class Switches {
 public:
  struct Switch {
    int thread = 0;
    std::optional<SiteKey> site{};  // empty: a handover of CPython's lock
  };
  struct Recent {
    uint64_t count = 0;
    std::deque<Switch> last{};
  };

  explicit Switches(uint64_t seed);

  // Breakpoints cost time, and a single thread needs none.
  static bool has_use_for_code(const Machine& machine);
  void add_file(size_t file, const std::string& path, const CodeSites& sites);
  bool watches(SiteKey key) const;
  std::vector<SiteKey> take_newly_watched();
  void note_removed_breakpoint(SiteKey key);
  void begin_turn(const Machine& machine, const Thread& thread) {
    yields_.begin_turn(machine, thread);
  }

  // These two return whether they have parked the thread.
  bool holds_at_site(Machine& machine, Thread& thread, SiteKey key);
  bool holds_after_call(Machine& machine, Thread& thread);
  // A random delay or preemption would break the order on which a streak relies.
  bool forbids_preemption(const Thread& thread) const { return python_.has_streak(thread); }

  // Call the first before the search for ready threads, and the second with its result.
  void end_short_waits(Machine& machine);
  void omit_held(Machine& machine, std::vector<Thread*>& ready);

  Recent take_recent() { return std::exchange(recent_, {}); }

 private:
  struct Site {
    std::optional<uint64_t> rank;  // how many sites were reached before it
    int arrivals_left = 0;
    uint64_t pause = 1;  // the new sites until it is watched again
  };

  void count_arrival(SiteKey key);
  bool draws_hold(Thread& thread, SiteKey key);
  void hold(Thread& thread, int64_t turns, std::optional<SiteKey> site);

  SplitMix random_;
  uint64_t rarity_;  // one arrival in so many switches
  std::map<SiteKey, Site> sites_;
  uint64_t reached_ = 0;                        // sites
  std::multimap<uint64_t, SiteKey> exhausted_;  // by the value of `reached_` that renews them
  std::vector<SiteKey> newly_watched_;
  std::set<SiteKey> unarmed_;  // some process may lack their breakpoints
  SpinYields yields_;
  PythonHandovers python_;
  std::optional<Switch> unconfirmed_;  // it counts only if another thread runs next
  Recent recent_;
};

}  // namespace ordain::runner
