#include "tools/programs/grader/grade_program.h"

#include <ordain/run.h>

#include <algorithm>

#include "tools/programs/grader/run_rules.h"
#include "tools/programs/harness_run.h"

namespace ordain::grader {
namespace {

// A test has lost its points with its first failing seed. Further seeds only improve the count, so
// they stop when the failing runs have done this much work (meter.h).
constexpr uint64_t kWorkOfFailingRuns = 12'000;

struct SeedResult {
  Finding finding;
  bool fails_at_start = false;
  bool has_fault = false;
};

bool is_scripted_fault(const StruckFault& fault) { return fault.id.rule < kFirstSwarmRule; }

SeedResult grade_seed(const Grading& grading, const LabTest& test, const Scenario& scenario) {
  const PreparedRun prepared = api::prepare(grading.registry_of(test), scenario);
  RunCounts counts;
  api::RunOptions options;
  options.keep_history = test.limits.stable_latency.has_value();
  options.control.stop = grading.control.stop;
  options.on_event = [&](const TraceEvent& event) { counts.take(event, prepared.scenario.nodes); };
  grading.meter.begin_run();
  const RunResult result = api::run(grading.registry_of(test), prepared, options).result;
  return {judge_run(grading, test, {prepared.scenario, result, counts}), fails_at_start(result),
          std::ranges::any_of(result.struck, is_scripted_fault)};
}

}  // namespace

Finding grade_program(const Grading& grading, const LabTest& test) {
  Scenario scenario = with_event_limit(grading, test);
  std::vector<uint64_t> seeds = test.seeds;
  if (seeds.empty() && test.hidden_seeds == 0) seeds.push_back(scenario.seed);
  SeedTally visible{seeds.size()}, hidden{test.hidden_seeds};
  for (const uint64_t seed : grading.secret.hidden_seeds(test)) seeds.push_back(seed);
  Finding out;
  uint64_t failing_work = 0;
  bool lacks_faults = !scenario.faults.empty();
  for (size_t i = 0; i < seeds.size() && failing_work < kWorkOfFailingRuns; ++i) {
    const bool is_hidden = i >= visible.planned;
    const uint64_t work_before = grading.meter.work;
    scenario.seed = seeds[i];
    const SeedResult result = grade_seed(grading, test, scenario);
    const TestStatus status = result.finding.status;
    if (result.has_fault) lacks_faults = false;
    if (status != TestStatus::passed && out.status == TestStatus::passed) {
      out = with_example(grading, test, result.finding, is_hidden,
                         programs::text_with_seed(scenario));
    }
    if (status == TestStatus::not_graded) break;
    SeedTally& tally = is_hidden ? hidden : visible;
    ++tally.run;
    if (status == TestStatus::passed) continue;
    ++tally.failed;
    failing_work += grading.meter.work - work_before;
    if (result.fails_at_start) break;
  }
  out.visible = visible;
  out.hidden = hidden;
  if (out.status != TestStatus::passed) return out;
  out.score = test.points;
  out.lacks_faults = lacks_faults;
  return out;
}

}  // namespace ordain::grader
