#include "tools/programs/grader/test_runs.h"

#include <algorithm>

#include "protocols/maelstrom/driver.h"
#include "protocols/maelstrom/registration.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/series.h"
#include "sim/explore/campaign/watched_run.h"
#include "sim/program/bound_properties.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/request/stated_bounds.h"
#include "tools/programs/grader/cluster_tests.h"
#include "tools/programs/grader/run_rules.h"
#include "tools/programs/harness_run.h"

namespace ordain::grader {
namespace {

// A test has lost its points with its first failing seed. Further seeds only improve the count, so
// they stop when the failing runs have done this much work (meter.h). A search stops at once.
constexpr uint64_t kWorkOfFailingRuns = 12'000;
// Starting the servers takes time even if they then do nothing.
constexpr uint64_t kLeastEventsOfRun = 200;

bool is_scripted_fault(const StruckFault& fault) { return fault.id.rule < kFirstSwarmRule; }

Tally tally_for_test(Scenario scenario) {
  scenario.expect = {};
  return Tally(scenario, Tally::Kind::seeds);
}

class GradedRuns {
 public:
  GradedRuns(const Grading& grading, const LabTest& test)
      : grading_(grading),
        test_(test),
        registry_(grading.registry_of(test)),
        scenario_(with_bounds(
            grading, test, with_measured_startup(grading, test, with_event_limit(grading, test)))),
        tally_(tally_for_test(scenario_)) {}

  Finding grade() {
    test_.search ? search(*test_.search) : run_seeds();
    if (out_.status == TestStatus::passed) judge_together();
    if (out_.status == TestStatus::passed) out_.score = test_.points;
    out_.visible = visible_;
    out_.hidden = hidden_;
    return std::move(out_);
  }

 private:
  void run_seeds() {
    std::vector<uint64_t> seeds = test_.seeds;
    if (seeds.empty() && test_.hidden_seeds == 0) seeds.push_back(scenario_.seed);
    visible_.planned = seeds.size();
    hidden_.planned = test_.hidden_seeds;
    for (const uint64_t seed : grading_.secret.hidden_seeds(test_)) seeds.push_back(seed);
    RunSeries series{seeds.size()};
    series.make = [&](uint64_t i) { return grade_seed(seeds[i], i >= visible_.planned); };
    series.is_done = [&] { return is_decided_; };
    repeat(series, tally_);
  }

  // The visible runs come first, so that they do not depend on the secret.
  void search(const SearchTask& task) {
    strategy_ = find_strategy(task.strategy)->make();
    spend(task.events, false);
    spend(task.hidden_events, true);
    spend(task.further_events, true);
  }

  void spend(uint64_t budget, bool is_hidden) {
    if (budget == 0 || is_decided_) return;
    SeedTally& seeds = is_hidden ? hidden_ : visible_;
    uint64_t spent = 0;
    RunSeries series;
    series.make = [&](uint64_t /*number*/) {
      return grade_seed(is_hidden ? grading_.secret.hidden_seed(test_, seeds.run) : seeds.run + 1,
                        is_hidden);
    };
    series.on_run = [&](uint64_t /*number*/, const SeriesRun& made) {
      strategy_->learn(made.summary.learned);
      spent += std::max(made.summary.counts.events, kLeastEventsOfRun);
    };
    series.is_done = [&] { return is_decided_ || spent >= budget; };
    repeat(series, tally_);
    seeds.planned = seeds.run;
    if (is_decided_) return;
    const Evidence& sum = tally_.outcome().evidence;
    const auto missed = achieved_.shortfall(test_.progress);
    std::string reason = missed ? missed->reason : "";
    if (reason.empty() && sum.passing_runs == 0 && sum.invoked > 0)
      reason = last_.result.undecided_cause.reason;
    if (reason.empty()) return;
    keep(failure(RuleKind::progress, "in a search of " + count(sum.runs, "run") + ", " + reason),
         is_hidden);
    seeds.failed = seeds.run;
    is_decided_ = true;
  }

  WatchedRun run_seed(uint64_t seed) {
    RunWatch watch{.stop = grading_.control.stop};
    grading_.meter.stopped = ProgramEnd::running;
    is_driver_broken_ = false;
    watch.on_event = [&](const TraceEvent& event, const Scenario& /*sampled*/) {
      is_driver_broken_ |=
          event.kind == EventKind::fact && event.fact.is<maelstrom::DriverBroken>();
      if (strategy_) achieved_.take(event);
    };
    if (strategy_) {
      return run_watched({scenario_, registry_, *strategy_, tally_.outcome().runs, seed}, watch);
    }
    scenario_.seed = seed;
    PreparedRun prepared = prepare_run(scenario_, registry_);
    JudgedRun judged = execute(prepared.scenario, std::move(prepared.spec), watch);
    return {std::move(prepared.scenario), std::move(judged.result), std::move(judged.summary)};
  }

  SeriesRun grade_seed(uint64_t seed, bool is_hidden) {
    const uint64_t work_before = grading_.meter.work;
    last_ = run_seed(seed);
    has_scripted_fault_ |= std::ranges::any_of(last_.result.struck, is_scripted_fault);
    const Finding finding = finding_of(grading_, test_, last_, is_driver_broken_);
    SeedTally& seeds = is_hidden ? hidden_ : visible_;
    if (strategy_ || finding.status != TestStatus::not_graded) ++seeds.run;
    SeriesRun made{last_.summary};
    if (finding.status == TestStatus::passed) {
      made.summary.verdict = Verdict::pass;  // the test's own minimums may accept an idle run
      return made;
    }
    if (out_.status == TestStatus::passed) keep(finding, is_hidden);
    if (finding.status == TestStatus::failed) ++seeds.failed;
    failing_work_ += grading_.meter.work - work_before;
    is_decided_ = strategy_ || finding.status == TestStatus::not_graded || fails_at_start(last_) ||
                  failing_work_ >= kWorkOfFailingRuns;
    return made;
  }

  // The example gives the last run again, without the strategy. Only a missed bound needs the
  // bounds.
  void keep(const Finding& finding, bool is_hidden) {
    Value tree = strategy_ ? make_campaign_repro(scenario_, registry_, last_.summary)
                           : read_json(programs::text_with_seed(scenario_), scenario_.source);
    for (const char* key : {"repro", "expect"}) {
      if (strategy_) tree.erase(key);
    }
    if (!misses_bound(last_)) tree = without_bounds(std::move(tree));
    out_ = with_example(grading_, test_, finding, is_hidden, write_scenario(tree));
  }

  // Applies the rules about a whole campaign. A test's own minimums replace those on progress.
  void judge_together() {
    ScenarioOutcome runs = tally_.finish();
    // Which of a lab's faults find their trigger depends on the student's design, and its tests
    // share invariants that not all of them concern.
    std::erase_if(runs.objections, [](const VerdictReason& one) {
      return one.rule == VerdictRule::faults || one.rule == VerdictRule::property_input;
    });
    const Conclusion all = conclude(runs);
    const Minimums& least = test_.progress;
    const bool has_minimums = least.ok > 0 || least.ok_share.num > 0 || !least.facts.empty();
    const bool lacks_progress =
        !all.passed() && row_of(all.reasons[0].rule).lack != RunLack::nothing;
    if (!all.passed() && !(lacks_progress && has_minimums)) {
      const VerdictReason& reason = all.reasons.front();
      if (lacks_progress || grading_.lab.engine.empty()) {
        out_.caveat = reason.text;
      } else {
        out_ = ungraded(grading_.shows(test_) ? reason.text : "");
      }
    } else if (!strategy_ && !scenario_.faults.empty() && !has_scripted_fault_) {
      out_.caveat =
          "none of its faults was injected: no trigger occurred in time, or no target matched";
    }
  }

  const Grading& grading_;
  const LabTest& test_;
  const Registry& registry_;
  Scenario scenario_;
  Tally tally_;
  std::unique_ptr<SearchStrategy> strategy_;                     // null unless the test is a search
  hosting::Achievements achieved_{maelstrom::is_reported_fact};  // by all runs of a search
  WatchedRun last_;
  SeedTally visible_, hidden_;
  uint64_t failing_work_ = 0;
  bool has_scripted_fault_ = false;
  bool is_driver_broken_ = false;  // in the last run
  bool is_decided_ = false;        // no further run is needed
  Finding out_;
};

}  // namespace

Finding grade_runs(const Grading& grading, const LabTest& test) {
  return GradedRuns(grading, test).grade();
}

}  // namespace ordain::grader
