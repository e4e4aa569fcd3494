// Makes a failing list of steps shorter. Every candidate is replayed, and kept as it was executed.
#pragma once

#include <functional>

#include "sim/explore/steps/replayer.h"

namespace ordain::stepwise {

class Minimiser {
 public:
  // Changes `steps`, which must fail. `is_over` is asked before each replay, and ends the search.
  Minimiser(Replayer& replayer, StepList& steps, std::function<bool()> is_over);

  // Removes steps by delta debugging. Returns true once no single one can go.
  bool remove();
  // Leaves a local minimum by random edits, until they have gained nothing in `stall_limit` units
  // of work for each squared step.
  void walk(uint64_t stall_limit);
  // Looks for timeouts and waits with which steps that failed with free timers fail with punctual
  // ones, in as few steps as possible. Returns whether it found any.
  bool fit_timers();
  // Makes the steps easier to read, and no longer.
  void tidy();

 private:
  using Selects = std::function<bool(const Step&)>;

  bool attempt(StepList steps, Fallback fallback, size_t longest);
  bool attempt_without(const Selects& goes);
  void make_instant(bool (StepPick::*waits)() const);
  void remove_activities();
  void remove_in_halves(const Selects& is_unit, bool with_effects);
  void mark(uint32_t id);
  bool is_marked(uint32_t id) const { return id < marks_.size() && marks_[id] == mark_; }
  void mark_effects(const StepList& steps);

  uint64_t random(uint64_t bound);
  void walk_from(StepList here, uint64_t stall_limit);
  void edit(StepList& steps);
  void erase_effects(StepList& steps, size_t cause, size_t last, uint64_t timers);
  void swap_servers(StepList& steps, size_t one, size_t other);
  void change_timeouts(Step& step, uint64_t one_in);
  void change_pick(Step& step);

  void deliver_early();
  void remove_lies();
  void zero_picks();
  void remove_waits();

  Replayer& replayer_;
  StepList& best_;
  std::function<bool()> is_over_;

  uint64_t draws_ = 0;
  std::vector<uint32_t> marks_;  // by id: a step is marked if its entry equals mark_
  uint32_t mark_ = 0;
};

}  // namespace ordain::stepwise
