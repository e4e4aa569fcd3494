#include "tests/bench/mutants/causes.h"

#include <algorithm>
#include <cstdio>

#include "protocols/builtin.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/run/planted_steps.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/hidden_mutant.h"
#include "tests/support/paths.h"
#include "tools/cli/scenario_files.h"

namespace ordain::bench {
namespace {

// A step lasts until the next one begins. A bug that acts at the start counts only if that is
// shown.
bool shows_event(const NumberedSteps& steps, const PlantedStep& acted) {
  const std::vector<NumberedStep>& all = steps.steps;
  const auto next = std::find_if(
      all.begin(), all.end(), [&](const NumberedStep& step) { return step.event > acted.event; });
  return next != all.begin() && std::prev(next)->highlighted && std::prev(next)->time == acted.time;
}

std::string judge_mutant(const Row& row) {
  const Scenario given = cli::load_scenario_file(test::source_dir() + "/" + row.scenario);
  const Registry hidden = test::with_hidden_mutant(builtin_registry(), row.mutant);
  Value tree = given.tree;
  tree.erase("mutants");
  ShrinkOptions options;
  options.time = seconds(3600);
  const ShrinkOutcome shrunk =
      shrink(read_scenario(std::move(tree), given.source, hidden), hidden, options);
  bool shown = false;
  if (shrunk.recurs) {
    // A named mutant may refuse the smaller cluster, so it is switched on behind the loader.
    const Registry& registry = builtin_registry();
    Scenario scenario = read_scenario(shrunk.scenario, given.source, registry);
    const RunSpec correct = make_run_spec(scenario, registry);
    for (size_t i = 0; i < scenario.groups.size(); ++i) {
      ClusterPlan& plan = scenario.groups[i].plan;
      plan.mutants = given.groups[std::min(i, given.groups.size() - 1)].plan.mutants;
      if (!plan.whole) continue;
      ClusterPlan whole = *plan.whole;
      whole.mutants = {row.mutant};
      plan.whole = std::make_shared<const ClusterPlan>(std::move(whole));
    }
    const RunSpec faulty = make_run_spec(scenario, registry);
    for (const PlantedStep& acted :
         planted_steps(faulty, correct, scenario.seed, shrunk.violation.time)) {
      shown = shown || shows_event(shrunk.steps, acted);
    }
  }
  const std::vector<NumberedStep> highlights = shrunk.steps.highlights().steps;
  WireWriter out;
  out.number(shown ? 1 : 0);
  out.number(std::count_if(highlights.begin(), highlights.end(),
                           [](const NumberedStep& step) { return step.numbered; }));
  out.number(shrunk.steps.count - shrunk.steps.after_healing);
  return out.take();
}

std::vector<Row> some_of(const std::vector<Row>& rows, uint64_t count) {
  std::vector<Row> out;
  count = std::min<uint64_t>(count, rows.size());
  for (uint64_t i = 0; i < count; ++i) out.push_back(rows[i * rows.size() / count]);
  return out;
}

}  // namespace

bool judge_causes(const std::vector<Row>& rows, const Plan& plan) {
  const std::vector<Row> chosen = some_of(rows, plan.causes);
  PoolTasks tasks;
  tasks.count = static_cast<uint32_t>(chosen.size());
  tasks.work = [&](uint32_t i) { return judge_mutant(chosen[i]); };
  WorkerLimits limits;
  limits.jobs = plan.jobs;
  limits.time = seconds(600);
  size_t good = 0, highlighted = 0;
  for (const WorkResult& result : run_forked(tasks, limits)) {
    const char* mutant = chosen[result.number].mutant.c_str();
    if (result.end != WorkResult::End::answered) {
      std::printf("%s: no answer: %s\n", mutant, result.answer.c_str());
      continue;
    }
    WireReader in(result.answer);
    const bool shown = in.number() != 0;
    const size_t some = in.number(), all = in.number();
    good += shown ? 1 : 0;
    highlighted += some;
    std::printf("%s  %s: %zu of %zu steps\n", shown ? "shown " : "MISSED", mutant, some, all);
  }
  std::printf("a faulty step is shown for %zu of %zu mutants, among %zu steps in all\n", good,
              chosen.size(), highlighted);
  return 4 * good >= 3 * chosen.size();
}

}  // namespace ordain::bench
