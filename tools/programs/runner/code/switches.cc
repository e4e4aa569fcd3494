#include "tools/programs/runner/code/switches.h"

#include <algorithm>

#include "tools/programs/runner/time/go_monitor.h"

namespace ordain::runner {
namespace {

// A race at the start of a test needs frequent switches, and one that needs a thread to get far
// needs rare ones. Each run therefore has its own chance, from 1/2 to 1/16.
constexpr uint64_t kOctavesOfRarity = 4;
// A hold of one turn rarely lets another thread reach the other side of the race.
constexpr uint64_t kOctavesOfHold = 8;
constexpr int64_t kLongestHold = int64_t{1} << kOctavesOfHold;
// An arrival at a breakpoint costs about 0.1 ms, so hot code must soon run without one.
constexpr int kWatchedArrivals = 4;
// In an unoptimised program, dozens of switches in a row can be in the standard library.
constexpr size_t kRememberedSwitches = 100;

bool is_held(const Thread* thread) { return thread->wait.held_turns > 0; }

}  // namespace

Switches::Switches(uint64_t seed)
    : random_(seed), rarity_(2U << (random_.next() % kOctavesOfRarity)), python_(random_.next()) {}

bool Switches::has_use_for_code(const Machine& machine) {
  return std::any_of(machine.threads.begin(), machine.threads.end(),
                     [](const auto& entry) { return entry.first != entry.second.process; });
}

void Switches::add_file(size_t file, const std::string& path, const CodeSites& sites) {
  python_.add_file(file, path);
  for (const CodeSite& site : sites) {
    if (site.pauses) sites_[*unarmed_.insert({file, site.offset}).first] = {};
    if (!site.may_switch) continue;
    newly_watched_.push_back({file, site.offset});
    sites_[newly_watched_.back()].arrivals_left = kWatchedArrivals;
  }
}

bool Switches::watches(SiteKey key) const {
  const auto found = sites_.find(key);
  return found != sites_.end() && (found->second.arrivals_left > 0 || yields_.watches_all_sites());
}

std::vector<SiteKey> Switches::take_newly_watched() {
  if (yields_.watches_all_sites()) {
    for (const SiteKey key : std::exchange(unarmed_, {})) newly_watched_.push_back(key);
  }
  return std::exchange(newly_watched_, {});
}

void Switches::note_removed_breakpoint(SiteKey key) {
  if (sites_.contains(key)) unarmed_.insert(key);
}

// New code, such as the next test, uses the old sites in a new way, so they are watched again. A
// large program has thousands of new sites, so a hot site waits for more of them each time.
void Switches::count_arrival(SiteKey key) {
  Site& site = sites_.at(key);
  if (!site.rank) {
    site.rank = reached_;
    const auto due = exhausted_.upper_bound(++reached_);
    for (auto old = exhausted_.begin(); old != due; ++old) {
      sites_.at(old->second).arrivals_left = kWatchedArrivals;
      newly_watched_.push_back(old->second);
    }
    exhausted_.erase(exhausted_.begin(), due);
  }
  if (--site.arrivals_left > 0) return;
  exhausted_.emplace(reached_ + site.pause, key);
  site.pause *= 2;
}

void Switches::hold(Thread& thread, int64_t turns, std::optional<SiteKey> site) {
  thread.wait = {.held_turns = turns};
  thread.spinning_since.reset();
  thread.kept_timeout.reset();
  unconfirmed_ = {thread.id, site};
}

bool Switches::draws_hold(Thread& thread, SiteKey key) {
  if (random_.next() % rarity_ != 0) return false;
  const uint64_t longest = uint64_t{1} << (random_.next() % (kOctavesOfHold + 1));
  hold(thread, static_cast<int64_t>(1 + random_.next() % longest), key);
  thread.site_rank = sites_.at(key).rank.value();
  yields_.note_switch();
  return true;
}

bool Switches::holds_at_site(Machine& machine, Thread& thread, SiteKey key) {
  if (!watches(key)) return false;
  const Site& site = sites_.at(key);
  const bool may_switch = site.arrivals_left > 0;
  if (may_switch) count_arrival(key);
  // The end of the run could cut the report short.
  if (machine.process_of(thread).sanitizer_output.is_in_report()) return false;
  return (may_switch && draws_hold(thread, key)) || yields_.yields(machine, thread, site.rank);
}

bool Switches::holds_after_call(Machine& machine, Thread& thread) {
  if (!python_.takes_step(machine, thread)) return false;
  hold(thread, kLongestHold, std::nullopt);
  return true;
}

void Switches::end_short_waits(Machine& machine) {
  const auto is_entry_held = [](const auto& entry) { return is_held(&entry.second); };
  if (std::none_of(machine.threads.begin(), machine.threads.end(), is_entry_held)) return;
  end_sleeps_of_go_thieves(machine);
  python_.expire_wait(machine);
}

void Switches::omit_held(Machine& machine, std::vector<Thread*>& ready) {
  if (ready.empty()) return;
  const std::optional<Switch> last = std::exchange(unconfirmed_, std::nullopt);
  if (!std::all_of(ready.begin(), ready.end(), is_held)) {
    std::erase_if(ready, [](Thread* one) { return is_held(one) && one->wait.held_turns-- > 0; });
  } else if (python_.awaits_napping_thread(machine, ready)) {
    ready.clear();
  } else {
    SpinYields::omit_later(ready);
    ready = {ready[random_.next() % ready.size()]};
  }
  const auto is_same = [&](const Thread* one) { return one->id == last->thread; };
  if (!last || std::any_of(ready.begin(), ready.end(), is_same)) return;
  ++recent_.count;
  recent_.last.push_back(*last);
  if (recent_.last.size() > kRememberedSwitches) recent_.last.pop_front();
}

}  // namespace ordain::runner
