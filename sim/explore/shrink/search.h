// The state of one shrink: the best candidate so far, and how others are tried against it.
//
// A candidate becomes the best when its run ends in the same violation and nothing has grown: no
// more struck faults, operations or nodes than the best, no more events and no more noise than the
// original (how much of that is drawn differs from seed to seed).
// Candidates of one call are tried side by side, and the first in their order wins, so that the
// outcome does not depend on the number of jobs; for the same reason what was tried beyond the
// winner is not counted.
//
// Nor does a shrunk story do what the original never did: no candidate is accepted in which clients
// ask for another kind of operation, or another kind of fault strikes, lest it ends in another bug
// that looks the same. The judge has the last word, and refuses whatever is outside its envelope
// (envelope.h).
//
// The budget is shared: a pass gets a part of what is left, and has its turn again.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/shrink/shrink.h"
#include "sim/explore/shrink/trial.h"

namespace ordain::shrinking {

class Search {
 public:
  // requires that `trial` is that of `start`, and ends in the target
  Search(Judge judge, Value start, Trial trial, const ShrinkOptions& options,
         uint64_t replays_so_far = 0);

  const Value& best() const { return best_; }
  const Trial& trial() const { return trial_; }
  const StorySize& original() const { return original_; }
  const Value& start() const { return start_; }  // the first best
  // Whether the judge would run this candidate at all. It costs no replay.
  bool allows(const Value& candidate) const { return !judge_.allows || judge_.allows(candidate); }

  // The first candidate that may replace the best does so; its index, or nothing.
  std::optional<size_t> first_of(const std::vector<Value>& candidates) {
    return first_of(candidates, original_.events);
  }
  // The same among those whose runs have no more than so many events.
  std::optional<size_t> first_of(const std::vector<Value>& candidates, uint64_t most_events);
  // The same among those that pass the test, whatever has grown.
  std::optional<size_t> first_where(const std::function<bool(const Trial&)>& accepts,
                                    const std::vector<Value>& candidates);
  bool attempt(Value candidate) { return first_of({std::move(candidate)}).has_value(); }
  // The same, if the candidate also passes a test that is too costly for every trial.
  bool attempt_if(Value candidate, const std::function<bool(const Trial&)>& accepts);
  // Returns the candidate's trial if it has the same violation; the best stays.
  std::optional<Trial> failing_trial(Value candidate);
  // Continues from another form of the best, with the judge for that form.
  void restart(Judge judge, Value start, Trial trial);
  // Says the same run in another way: only if it stays the same, event by event.
  bool reword(Value candidate);
  // Like attempt(), but outside the budget.
  void insist(const Value& candidate);

  // The run of the best once more, with what the options ask to be recorded.
  RunResult replay(const RunOptions& options) const { return judge_.run(best_, options); }
  Value overrides_with(const Overrides& more) const { return judge_.overrides_with(best_, more); }

  // One in so many of the replays and of the time that are left is what the pass may use, up to
  // `most` replays.
  void begin_pass(std::string name, uint64_t share, uint64_t most = ~uint64_t{0});
  // Until the next pass begins, a candidate must also pass this test to become the best.
  using Restriction = std::function<bool(const Value& tree, const Trial& trial)>;
  void restrict_pass(Restriction restriction) { restriction_ = std::move(restriction); }
  // Counts replays that were made elsewhere against the budget.
  void charge(uint64_t replays) { replays_ += replays; }
  // So many of the replays so far do not count towards the minimum of limit_work().
  void exempt(uint64_t replays) { least_replays_ += replays; }
  // Returns a search with the same best and budget, but with half of the time, for a judge whose
  // trials differ. `trial` is that judge's.
  Search with_judge(Judge judge, Trial trial) const;
  // Takes over the counts of a search that has continued from this one's number of replays.
  void take_counts_of(const Search& part);
  // Also ends the search after so much work (Trial::work), but not before `least_replays`.
  void limit_work(uint64_t most, uint64_t least_replays);
  // The same, and each pass may use only its share of the work that is left.
  void share_work(uint64_t most);
  // Returns how often the rest of the budget could replay the best.
  uint64_t affordable_replays() const;
  // While this is on, candidates with another seed are skipped, and cost no replay.
  void keep_seed(bool on) { keeps_seed_ = on; }
  // Accepts more operations, events and noise from now on. Clients that choose their own
  // operations get more done when there are fewer faults. Each call raises the events and faults of
  // original() to those of the best, so that later passes can shorten a grown run gradually.
  void allow_longer_runs(bool on = true);
  bool is_stopped() const { return options_.stop && options_.stop(); }
  // The pass has used up its part, or there is no budget left.
  bool over();
  // No budget is left, or somebody has called it off.
  bool exhausted();
  bool cut_short() const { return cut_short_; }
  // Passes that ended before they were through, so far.
  uint64_t unfinished() const { return unfinished_; }
  uint64_t replays() const { return replays_; }
  uint64_t work() const { return work_; }
  Duration time_left() const;
  uint64_t improvements() const { return improvements_; }
  uint64_t slips() const { return slips_; }
  const std::set<std::string>& slipped() const { return slipped_; }

 private:
  std::vector<Trial> try_all(const std::vector<const Value*>& candidates) const;
  using Accepts = std::function<bool(const Trial&)>;
  std::optional<size_t> first_that(const Accepts& accepts, const std::vector<Value>& candidates);
  bool may_replace(const Trial& trial, uint64_t most_events) const;
  bool is_familiar(const Trial& trial) const;
  void note(const Trial& trial);
  bool adopt(const Value& candidate, Trial& trial);

  Judge judge_;
  const ShrinkOptions& options_;
  Value start_;
  Value best_;
  Trial trial_;
  StorySize original_;
  std::set<std::string> kinds_;
  std::map<Digest128, Trial> known_;  // by the candidate's text
  std::set<Digest128> was_best_;      // no pass goes back to what another has left
  std::string pass_;
  Restriction restriction_;
  uint64_t replays_ = 0;
  uint64_t work_ = 0;
  uint64_t improvements_ = 0;
  uint64_t slips_ = 0;
  std::set<std::string> slipped_;
  bool cut_short_ = false;
  bool keeps_seed_ = false;
  bool allows_longer_ = false;
  using Clock = std::chrono::steady_clock;
  Clock::time_point end_;
  uint64_t pass_replays_;  // it ends when there were so many in all
  Clock::time_point pass_end_;
  bool pass_over_ = false;
  uint64_t unfinished_ = 0;
  uint64_t work_left_ = ~uint64_t{0}, least_replays_ = 0;
  bool shares_work_ = false;
  uint64_t reserved_work_ = 0;  // for the passes after the current one
};

}  // namespace ordain::shrinking
