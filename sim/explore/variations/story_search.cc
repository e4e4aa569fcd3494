#include "sim/explore/variations/story_search.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "sim/check/healing_adviser.h"
#include "sim/core/story_account.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/run/verify.h"

namespace ordain::variations {
namespace {

bool checks_liveness(const RunSpec& spec) {
  for (const GroupSpec& group : spec.groups) {
    for (const auto& make : group.properties) {
      if (spec.liveness.on && is_liveness_property(*make())) return true;
    }
  }
  return false;
}

class StorySearch {
 public:
  StorySearch(const VariedStory& story, const StorySearchOptions& options)
      : story_(story),
        options_(options),
        time_(options.budget.time),
        tally_(story.as_written().scenario) {}

  StorySearchResult run() {
    coverage_.fault_length = story_.length();
    coverage_.checks_liveness = checks_liveness(story_.workload().spec);
    run_without_faults();
    if (!end_) deepen();
    for (const PlacementKind kind : kinds_) coverage_.kinds.emplace_back(enum_name(kind));
    coverage_.cut_by = end_.value_or(End::none);
    return {std::move(coverage_), tally_.finish(), std::move(failure_)};
  }

 private:
  using End = StoryCoverage::End;

  void run_without_faults() {
    RunSeries series{2};
    series.make = [this](uint64_t number) {
      const auto& [scenario, spec] = number == 0 ? story_.as_written() : story_.workload();
      SeriesRun out{execute(scenario, spec).summary};
      if (number == 0 || out.summary.verdict != Verdict::pass) return out;
      if (const auto divergence = verify(spec, scenario.seed))
        out.summary.divergence = divergence->text();
      return out;
    };
    series.on_run = [this](uint64_t number, SeriesRun& made) {
      const Variation none;
      note(made.summary, number == 0 ? nullptr : &none);
      if (!end_ && (failure_ || !made.summary.divergence.empty())) end_ = End::undecided;
    };
    add_series(std::move(series));
  }

  uint64_t count_first_placements() {
    std::vector<Placement> first;
    const JudgedRun root = story_.run({}, &first);
    for (const StoryNote& each : root.result.story_notes) {
      if (each.kind == StoryNote::Kind::missed) coverage_.skipped_entries.push_back(each.text);
    }
    return first.size();
  }

  void deepen() {
    uint64_t placements = count_first_placements();
    const StoryBudget& budget = options_.budget;
    const bool has_budget = budget.faults || time_.is_set();
    runs_left_ = budget.runs.value_or(has_budget ? UINT64_MAX
                                                 : std::max(placements, StoryBudget::kUsualRuns));
    while (placements > 0 && !end_) {
      coverage_.levels.push_back({placements, 0, std::min(placements, runs_left_)});
      const bool is_last = budget.faults == coverage_.levels.size();
      const bool goes_on = !is_last && placements < runs_left_;
      placements = run_level(goes_on);
      if (!end_ && failure_) end_ = End::undecided;  // such a run may be too long to vary
      if (end_) return;
      ++coverage_.complete_faults;
      if (!goes_on) end_ = is_last ? End::faults : End::runs;
    }
  }

  // Returns the number of placements in the next level, if it `counts_further` ones.
  uint64_t run_level(bool counts_further) {
    constexpr uint64_t kBatchPerJob = 1024;
    VariationCursor cursor(story_, coverage_.levels.size());
    VariationRunner runner(story_);  // each worker advances its own copy
    std::vector<Variation> batch;
    uint64_t further = 0;
    RunSeries series;
    series.make = [&](uint64_t number) {
      if (!counts_further) return SeriesRun{summary_from_copy(runner, batch[number], number)};
      std::vector<Placement> next;
      SeriesRun out{story_.run(batch[number], &next).summary};
      out.attachment = std::to_string(next.size());
      return out;
    };
    series.on_run = [&](uint64_t number, SeriesRun& made) {
      if (!made.attachment.empty()) further += std::stoull(made.attachment);
      for (const Placement& fault : batch[number])
        made.summary.evidence.faults[std::string(enum_name(fault.kind))] = 1;
      kinds_.insert(batch[number].back().kind);
      coverage_.last_point = std::max(coverage_.last_point, batch[number].front().point.time);
      note(made.summary, &batch[number]);
      ++coverage_.levels.back().tried;
      --runs_left_;
    };
    for (std::optional<Variation> next = cursor.next(); next && !end_; batch.clear()) {
      const uint64_t most = std::min(runs_left_, kBatchPerJob * options_.workers.jobs);
      for (; next && batch.size() < most; next = cursor.next()) batch.push_back(std::move(*next));
      series.count = batch.size();
      add_series(series);
      if (!end_ && next && runs_left_ == 0) end_ = End::runs;
    }
    return further;
  }

  // A run from the start confirms each failure, and a sample of the passes.
  RunSummary summary_from_copy(VariationRunner& runner, const Variation& variation,
                               uint64_t number) const {
    constexpr uint64_t kSampleEach = 100, kFirstSample = 7;
    RunSummary copied = runner.run(variation).summary;
    const bool passes = copied.verdict == Verdict::pass;
    if (passes && number % kSampleEach != kFirstSample) return copied;
    RunSummary whole = story_.run(variation).summary;
    if (passes != (whole.verdict == Verdict::pass) || (passes && whole.digest != copied.digest)) {
      whole.divergence =
          "a copy of the run continued differently; a node or property may share mutable state "
          "with its copies";
    }
    return whole;
  }

  void add_series(RunSeries series) {
    const auto is_interrupted = [this] { return options_.stop && options_.stop(); };
    WorkerRuns workers{options_.workers};
    workers.lost = [this](uint64_t, const WorkResult& result) { return summary_of_lost(result); };
    workers.ends_at_lost_run = true;
    if (options_.progress && !coverage_.levels.empty())
      workers.progress = [this](uint64_t) { options_.progress(coverage_); };
    series.place = in_workers(std::move(workers));
    series.is_done = [this] { return end_.has_value(); };
    series.stop = [&] { return is_interrupted() || time_.has_ended(TimeLimit::Work::new_runs); };
    const uint64_t wanted = tally_.outcome().runs + series.count;
    repeat(series, tally_);
    if (end_ || tally_.outcome().runs == wanted) return;
    end_ = time_.has_ended(TimeLimit::Work::new_runs) ? End::time : End::interrupted;
  }

  RunSummary summary_of_lost(const WorkResult& result) const {
    RunSummary out = lost_run(0, story_.workload().scenario.seed, result);
    if (!result.was_advancing) return out;
    out.verdict = Verdict::undecided;
    out.violations.clear();
    out.undecided = "the run kept advancing, but " + result.answer;
    return out;
  }

  // The tally keeps the first run of each outcome as its example, so only that one needs the text.
  void name_placements(const Variation& variation, StoryAccount& account) {
    for (size_t i = 0; i < account.entries.size(); ++i) {
      EntryRuns& run = account.entries[i].outcomes.front();
      if (!seen_outcomes_.emplace(i, run.outcome, run.is_listed()).second) continue;
      for (const Placement& fault : variation) {
        run.example.faults.push_back(
            placement_text(fault, story_.length(), story_.workload().scenario.nodes));
      }
    }
  }

  void note(RunSummary& summary, const Variation* variation) {
    if (variation != nullptr && summary.evidence.story.account)
      name_placements(*variation, *summary.evidence.story.account);
    summary.learned.index = tally_.outcome().runs;
    if (summary.verdict == Verdict::pass) return;
    const bool is_violation = summary.verdict == Verdict::violation;
    if (is_violation || !failure_) {
      failure_ = {variation != nullptr ? std::optional(*variation) : std::nullopt, summary};
    }
    if (ends_search(summary)) end_ = is_violation ? End::violation : End::undecided;
  }

  const VariedStory& story_;
  const StorySearchOptions& options_;
  TimeLimit time_;
  Tally tally_;
  StoryCoverage coverage_;
  std::set<PlacementKind> kinds_;  // that were tried
  std::set<std::tuple<size_t, EntryOutcome, bool>> seen_outcomes_;
  uint64_t runs_left_ = 0;
  std::optional<End> end_;
  std::optional<StorySearchResult::Failure> failure_;
};

}  // namespace

StorySearchResult search_story(const VariedStory& story, const StorySearchOptions& options) {
  return StorySearch(story, options).run();
}

}  // namespace ordain::variations
