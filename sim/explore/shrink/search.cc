#include "sim/explore/shrink/search.h"

#include <algorithm>
#ifdef __STDCPP_THREADS__
#include <future>
#endif

#include "sim/base/text.h"
#include "sim/explore/shrink/tree.h"
#include "sim/platform/run_ahead.h"

namespace ordain::shrinking {
namespace {

// A child that runs ahead would inherit the locks that other threads hold.
size_t threads_for(const ShrinkOptions& options) {
  return platform::expects_handler_crashes() ? 1 : std::max(1U, options.jobs);
}

// What runs longer than this many times the original is given up.
constexpr uint64_t kMostGrowth = 4;
constexpr uint64_t kLeastEvents = 20'000;

Digest128 digest_of(const Value& tree) {
  const std::string text = write_value_inline(tree);
  return digest_bytes(text.data(), text.size());
}

}  // namespace

Search::Search(Judge judge, Value start, Trial trial, const ShrinkOptions& options,
               uint64_t replays_so_far)
    : judge_(std::move(judge)),
      options_(options),
      start_(start),
      best_(std::move(start)),
      trial_(std::move(trial)),
      original_(trial_.size),
      kinds_(trial_.kinds),
      replays_(replays_so_far),
      end_(Clock::now() + std::chrono::nanoseconds(options.time.ns)),
      pass_replays_(options.replay_limit()),
      pass_end_(end_) {
  was_best_.insert(digest_of(best_));
}

void Search::begin_pass(std::string name, uint64_t share, uint64_t most) {
  pass_ = std::move(name);
  pass_over_ = false;
  restriction_ = nullptr;
  const uint64_t left = options_.replay_limit() - std::min(replays_, options_.replay_limit());
  pass_replays_ = replays_ + std::min((left + share - 1) / share, most);
  if (shares_work_) reserved_work_ = work_left_ - work_left_ / share;
  const Clock::time_point now = Clock::now();
  pass_end_ = now + (end_ - now) / static_cast<int64_t>(share);
}

Search Search::with_judge(Judge judge, Trial trial) const {
  Search out(std::move(judge), best_, std::move(trial), options_, replays_);
  out.limit_work(work_left_, least_replays_);
  out.end_ = out.pass_end_ = end_ - std::chrono::nanoseconds(time_left().ns / 2);
  return out;
}

void Search::take_counts_of(const Search& part) {
  replays_ = part.replays_;
  improvements_ += part.improvements_;
  slips_ += part.slips_;
  slipped_.insert(part.slipped_.begin(), part.slipped_.end());
}

Duration Search::time_left() const {
  return {std::chrono::nanoseconds(end_ - Clock::now()).count()};
}

void Search::limit_work(uint64_t most, uint64_t least_replays) {
  work_left_ = most;
  least_replays_ = least_replays;
}

void Search::share_work(uint64_t most) {
  limit_work(most, 0);
  shares_work_ = true;
}

uint64_t Search::affordable_replays() const {
  return std::min(options_.replay_limit() - std::min(replays_, options_.replay_limit()),
                  work_left_ / (trial_.work + 1));
}

void Search::allow_longer_runs(bool on) {
  allows_longer_ = on;
  original_.events = std::max(original_.events, trial_.size.events);
  original_.faults = std::max(original_.faults, trial_.size.faults);
}

bool Search::exhausted() {
  cut_short_ = cut_short_ || (work_left_ == 0 && replays_ >= least_replays_);
  cut_short_ =
      cut_short_ || replays_ >= options_.replay_limit() || is_stopped() || Clock::now() >= end_;
  return cut_short_;
}

bool Search::over() {
  if (exhausted()) return true;
  if (pass_over_) return true;
  pass_over_ =
      replays_ >= pass_replays_ || work_left_ < reserved_work_ || Clock::now() >= pass_end_;
  unfinished_ += pass_over_ ? 1 : 0;
  return pass_over_;
}

std::vector<Trial> Search::try_all(const std::vector<const Value*>& candidates) const {
  std::vector<Trial> out(candidates.size());
  const uint64_t most =
      allows_longer_ ? ~uint64_t{0} : std::max(original_.events * kMostGrowth, kLeastEvents);
  const auto work = [&](size_t i) { out[i] = judge_.try_out(*candidates[i], most); };
#ifdef __STDCPP_THREADS__
  std::vector<std::future<void>> others;  // a run may throw Interrupted
  for (size_t i = 1; i < candidates.size(); ++i)
    others.push_back(std::async(std::launch::async, work, i));
  if (!candidates.empty()) work(0);
  for (std::future<void>& other : others) other.get();
#else  // in a page: one after the other, with the same outcome
  for (size_t i = 0; i < candidates.size(); ++i) work(i);
#endif
  return out;
}

bool Search::is_familiar(const Trial& trial) const {
  return std::includes(kinds_.begin(), kinds_.end(), trial.kinds.begin(), trial.kinds.end());
}

bool Search::may_replace(const Trial& trial, uint64_t most_events) const {
  const StorySize& now = trial_.size;
  const StorySize& then = trial.size;
  const bool is_longer = then.operations > now.operations || then.faults > original_.faults ||
                         then.events > most_events;
  return trial.ending == Ending::same && is_familiar(trial) && trial.struck <= trial_.struck &&
         then.nodes <= now.nodes && (allows_longer_ || !is_longer);
}

void Search::note(const Trial& trial) {
  work_ += trial.work;
  work_left_ -= std::min(work_left_, trial.work);
  if (trial.ending == Ending::invalid && !trial.allowed) return;
  ++replays_;
  if (trial.ending != Ending::other) return;
  ++slips_;
  slipped_.insert(trial.violation.property + " " + hex64(trial.violation.fingerprint));
}

std::optional<size_t> Search::first_of(const std::vector<Value>& candidates, uint64_t most_events) {
  return first_that([&](const Trial& trial) { return may_replace(trial, most_events); },
                    candidates);
}

std::optional<size_t> Search::first_where(const Accepts& accepts,
                                          const std::vector<Value>& candidates) {
  const auto is_better = [&](const Trial& trial) {
    return trial.ending == Ending::same && is_familiar(trial) && accepts(trial);
  };
  return first_that(is_better, candidates);
}

bool Search::attempt_if(Value candidate, const Accepts& accepts) {
  const auto is_better = [&](const Trial& trial) {
    return may_replace(trial, original_.events) && accepts(trial);
  };
  return first_that(is_better, {std::move(candidate)}).has_value();
}

std::optional<Trial> Search::failing_trial(Value candidate) {
  std::optional<Trial> out;
  const auto keep = [&](const Trial& trial) {
    if (trial.ending == Ending::same) out = trial;
    return false;
  };
  first_that(keep, {std::move(candidate)});
  return out;
}

void Search::restart(Judge judge, Value start, Trial trial) {
  judge_ = std::move(judge);
  best_ = std::move(start);
  trial_ = std::move(trial);
  was_best_.insert(digest_of(best_));
}

bool Search::reword(Value candidate) {
  const auto same_run = [&](const Trial& trial) {
    return trial.ending == Ending::same && trial.digest == trial_.digest;
  };
  return first_that(same_run, {std::move(candidate)}).has_value();
}

void Search::insist(const Value& candidate) {
  if (digest_of(candidate) == digest_of(best_)) return;
  Trial trial = std::move(try_all({&candidate}).front());
  if (may_replace(trial, original_.events)) adopt(candidate, trial);
}

// Makes the candidate the best unless the judge objects; the trial remembers an objection.
bool Search::adopt(const Value& candidate, Trial& trial) {
  if (restriction_ && !restriction_(candidate, trial)) return false;
  trial.allowed = trial.allowed && (!judge_.confirms || judge_.confirms(candidate, trial));
  if (!trial.allowed) return false;
  best_ = candidate;
  was_best_.insert(digest_of(best_));
  trial_ = trial;
  ++improvements_;
  if (options_.progress && !platform::is_child_ahead())
    options_.progress({pass_, replays_, trial_.size});
  return true;
}

std::optional<size_t> Search::first_that(const Accepts& accepts,
                                         const std::vector<Value>& candidates) {
  const size_t jobs = threads_for(options_);
  if (candidates.empty() || over()) return std::nullopt;
  for (size_t next = 0; next < candidates.size();) {
    // The next few: those that are known already cost nothing.
    std::vector<size_t> few;
    std::vector<Digest128> names;
    std::vector<const Value*> fresh;
    for (; next < candidates.size() && fresh.size() < jobs; ++next) {
      const Digest128 name = digest_of(candidates[next]);
      if (was_best_.count(name) > 0) continue;
      if (keeps_seed_ && seed_of(candidates[next]) != seed_of(best_)) continue;
      few.push_back(next);
      names.push_back(name);
      const bool twice = std::count(names.begin(), names.end(), names.back()) > 1;
      if (!twice && known_.count(names.back()) == 0) fresh.push_back(&candidates[next]);
    }
    std::vector<Trial> trials = try_all(fresh);
    for (size_t i = 0, tried = 0; i < few.size(); ++i) {
      const bool is_fresh = tried < fresh.size() && fresh[tried] == &candidates[few[i]];
      if (is_fresh) {
        note(trials[tried]);
        known_.emplace(names[i], std::move(trials[tried]));
        ++tried;
      }
      Trial& trial = known_.at(names[i]);
      if (accepts(trial) && adopt(candidates[few[i]], trial)) return few[i];
      // Any number of jobs must look at the budget between the same two candidates.
      if (is_fresh && few[i] + 1 < candidates.size() && over()) return std::nullopt;
    }
  }
  return std::nullopt;
}

}  // namespace ordain::shrinking
