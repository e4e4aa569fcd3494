// Interrupts a thread that may be spinning on a lock whose holder a switch has parked.
//
// Meanwhile all sites keep their breakpoints, and arrivals count as turns. A loop that spins cannot
// be told from one that works, so both yield, where they are least likely to hold a lock.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

class SpinYields {
 public:
  void note_switch() { arrivals_ = 0; }
  // Call it before the thread's Wait is cleared.
  void begin_turn(const Machine& machine, const Thread& thread);
  bool watches_all_sites() const { return watches_; }

  // Returns whether it has parked the thread. `rank` is the site's place in the order in which
  // sites were first reached, or nothing for a `pause`.
  bool yields(Machine& machine, Thread& thread, std::optional<uint64_t> rank);

  // Of threads that are all held, keeps those that a switch holds, or else the first that yielded.
  static void omit_later(std::vector<Thread*>& held);

 private:
  int64_t arrivals_ = INT64_MAX;  // since a switch last held a thread
  uint64_t yields_ = 0;

  // These describe the turn of the running thread.
  bool watches_ = false, has_held_thread_ = false, may_give_way_ = false;
  int64_t arrivals_in_turn_ = 0;
  std::map<std::optional<uint64_t>, int> rounds_;  // by rank
};

}  // namespace ordain::runner
