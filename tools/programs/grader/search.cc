#include "tools/programs/grader/search.h"

#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/explore/campaign/watched_run.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/repro.h"
#include "tools/programs/grader/run_rules.h"

namespace ordain::grader {
namespace {

// Starting the servers takes time even if they then do nothing.
constexpr uint64_t kLeastEventsOfRun = 200;

class TestSearch {
 public:
  TestSearch(const Grading& grading, const LabTest& test)
      : grading_(grading),
        test_(test),
        task_(test.search.value()),
        scenario_(with_event_limit(grading, test)),
        strategy_(find_strategy(task_.strategy)->make()) {}

  // The visible runs come first, so that they do not depend on the secret.
  Finding grade() {
    SeedTally visible, hidden;
    Finding out = spend(task_.events, false, visible);
    for (const uint64_t budget : {task_.hidden_events, task_.further_events}) {
      if (out.status == TestStatus::passed) out = spend(budget, true, hidden);
    }
    out.visible = visible;
    out.hidden = hidden;
    if (out.status == TestStatus::passed) out.score = test_.points;
    return out;
  }

 private:
  Finding spend(uint64_t budget, bool is_hidden, SeedTally& tally) {
    for (uint64_t spent = 0; spent < budget;) {
      RunCounts counts;
      const WatchedRun run = run_seed(
          is_hidden ? grading_.secret.hidden_seed(test_, tally.run) : tally.run + 1, counts);
      spent += std::max(run.result.events, kLeastEventsOfRun);
      tally.planned = ++tally.run;
      Finding finding = judge_run(grading_, test_, {run.scenario, run.result, counts});
      if (finding.status == TestStatus::failed) ++tally.failed;
      if (finding.status == TestStatus::passed && spent >= budget) {
        finding = judge_progress(run.result);
        if (finding.status == TestStatus::failed) tally.failed = tally.run;
      }
      if (finding.status == TestStatus::passed) continue;
      return with_example(grading_, test_, std::move(finding), is_hidden, scenario_text(run));
    }
    return {};
  }

  WatchedRun run_seed(uint64_t seed, RunCounts& counts) {
    RunWatch watch;
    watch.keep_history = test_.limits.stable_latency.has_value();
    watch.on_event = [&](const TraceEvent& event, const Scenario& drawn) {
      if (grading_.control.stopped()) throw Interrupted{};
      counts.take(event, drawn.nodes);
      all_counts_.take(event, drawn.nodes);
    };
    grading_.meter.begin_run();
    WatchedRun out = run_watched(
        {scenario_, grading_.registry_of(test_), *strategy_, evidence_.runs, seed}, watch);
    strategy_->learn(out.summary.learned);
    evidence_.add(out.summary.evidence);
    return out;
  }

  Finding judge_progress(const RunResult& last) const {
    std::string reason =
        missing_progress(test_.progress, evidence_.ok, evidence_.invoked, all_counts_);
    if (reason.empty() && evidence_.passing_runs == 0 && evidence_.invoked > 0)
      reason = last.undecided_cause.reason;
    if (reason.empty()) return {};
    return failure("progress", "in a search of " + count(evidence_.runs, "run") + ", " + reason);
  }

  // Returns a scenario that gives the same run without the strategy.
  std::string scenario_text(const WatchedRun& run) const {
    Value tree = make_campaign_repro(scenario_, grading_.registry_of(test_), run.summary);
    tree.erase("repro");
    tree.erase("expect");
    return write_scenario(tree);
  }

  const Grading& grading_;
  const LabTest& test_;
  SearchTask task_;
  Scenario scenario_;
  std::unique_ptr<SearchStrategy> strategy_;
  // These are the sums of all runs so far.
  Evidence evidence_;
  RunCounts all_counts_;
};

}  // namespace

Finding grade_search(const Grading& grading, const LabTest& test) {
  return TestSearch(grading, test).grade();
}

}  // namespace ordain::grader
