#include "tools/programs/runner/code/spin_yields.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/runner.h"

namespace ordain::runner {
namespace {

// Fewer arrivals at one site in one turn are common in code that does not wait.
constexpr int kRoundsOfSpin = 8;
// A race may need the running thread to get far, so a hold outlasts more arrivals than turns.
constexpr int64_t kArrivalsPerTurn = 4;
// Threads that work would yield to each other for ever, at 0.1 ms for each arrival. One of them
// must therefore go on unwatched, and a thread that stays at a single site is the last choice.
constexpr int64_t kMostArrivalsOfWork = 256, kMostArrivalsAtOneSite = 1024;
// A thread that has yielded runs when no other can, unless they keep making calls.
constexpr int64_t kTurnsOfYield = 256;

bool is_held_by_switch(const Thread& thread) {
  const Wait& wait = thread.wait;
  return !thread.gone && wait.breakpoint != 0 && !wait.is_stalled && wait.yield_number == 0;
}

bool naps_in_spin(const Thread& thread) { return !thread.gone && thread.spinning_since; }

}  // namespace

void SpinYields::begin_turn(const Machine& machine, const Thread& thread) {
  if (machine.has(quirk::spins_outlast_holds)) return;
  bool has_waiter = false;
  has_held_thread_ = false;
  for (const auto& [id, other] : machine.threads) {
    if (id == thread.id || other.gone || machine.processes.at(other.process).stopped) continue;
    has_held_thread_ |= is_held_by_switch(other);
    has_waiter |= other.wait.yield_number != 0 || naps_in_spin(other);
  }
  watches_ = has_held_thread_ || (has_waiter && arrivals_ <= kMostArrivalsAtOneSite);
  may_give_way_ = is_held_by_switch(thread) || thread.wait.may_spin || naps_in_spin(thread);
  arrivals_in_turn_ = 0;
  rounds_.clear();
}

// A lock is first taken before the sites that it protects are reached. A loop therefore begins, and
// holds no lock, where the rank stops rising.
bool SpinYields::yields(Machine& machine, Thread& thread, std::optional<uint64_t> rank) {
  const uint64_t last = std::exchange(thread.site_rank, rank.value_or(thread.site_rank));
  if (!watches_) return false;
  thread.spinning_since.reset();
  const int64_t most = thread.site_rank != last ? kMostArrivalsOfWork : kMostArrivalsAtOneSite;
  if (!has_held_thread_ && ++arrivals_ > most) {
    arrivals_ = INT64_MAX;
    watches_ = false;
    return false;
  }
  ++arrivals_in_turn_;
  const bool repeats = ++rounds_[rank] >= kRoundsOfSpin;
  if (thread.site_rank > last) return false;

  int64_t turns = 0;
  bool has_spinner = false;
  for (const auto& [id, other] : machine.threads) {
    if (is_held_by_switch(other)) turns = std::max(turns, other.wait.held_turns);
    has_spinner |= other.wait.may_spin || naps_in_spin(other);
  }
  // If it queued for a fair lock again, the threads would take turns at each of its acquisitions.
  const bool gives_way = may_give_way_ && has_spinner && thread.site_rank < last;
  const bool ends_holds = repeats && arrivals_in_turn_ >= turns * kArrivalsPerTurn;
  if (!gives_way && !ends_holds && (!repeats || rank)) return false;
  for (auto& [id, other] : machine.threads) {
    if (gives_way && naps_in_spin(other)) other.wait.deadline.at = machine.clock.now;
    if (ends_holds && is_held_by_switch(other)) other.wait.held_turns = 0;
  }
  thread.wait = {.held_turns = kTurnsOfYield, .yield_number = ++yields_, .may_spin = !gives_way};
  thread.kept_timeout.reset();
  return true;
}

void SpinYields::omit_later(std::vector<Thread*>& held) {
  uint64_t first = UINT64_MAX;
  for (const Thread* thread : held) first = std::min(first, thread->wait.yield_number);
  std::erase_if(held, [&](const Thread* thread) { return thread->wait.yield_number != first; });
}

}  // namespace ordain::runner
