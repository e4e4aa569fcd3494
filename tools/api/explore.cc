#include <ordain/explore.h>
#include <ordain/run.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "sim/base/text.h"
#include "sim/check/isolation/strict_serializable.h"
#include "sim/check/job_goal.h"
#include "sim/core/node_error.h"
#include "sim/explore/exhaustive/path_story.h"
#include "sim/explore/exhaustive/path_walk.h"
#include "sim/explore/exhaustive/timed_repro.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/platform/run_ahead.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/size_limits.h"
#include "sim/scenario/swarm/default_swarm.h"
#include "sim/scenario/teller.h"
#include "tools/api/explore_for_report.h"
#include "tools/api/explore_verdict.h"
#include "tools/api/repro_files.h"
#include "tools/api/run_steps.h"
#include "tools/files/path_claims.h"
#include "tools/files/write_repro.h"

namespace ordain::api {
namespace {

// Without given bounds, the searches together may visit this many states, which takes seconds.
constexpr uint64_t kRaisingBudget = 4'000'000;
// A call of a handler or of the properties takes about as much time as this many states.
constexpr uint64_t kStatesForComputed = 20;
// Otherwise every protocol with a periodic timer would use up the budget.
constexpr uint32_t kMostRaisedTimeouts = 5;

Scenario explorable(const Registry& registry, const Scenario& scenario) {
  refuse_byzantine(scenario, "exploration");
  Scenario out = scenario;
  out.tree = without_default_ranges(scenario);
  out = prepare(registry, out).scenario;
  require_one_group(out, "exploration");
  refuse_story(out, "exploration");
  require_explorable_size(out);
  if (out.explore.operations && out.group().plan.clients > 0) {
    out.group().plan.operations = *out.explore.operations;
  }
  return out;
}

// A search has no liveness phase, no time, and no end of a run.
std::vector<std::string> unchecked_properties(const Registry& registry, const Scenario& scenario) {
  const ScenarioGroup& group = scenario.group();
  const std::set<std::string> timed = stepwise::timed_properties(scenario, registry);
  std::vector<std::string> out;
  for (const PropertyEntry& entry : all_properties(*registry.find(group.protocol), group.plan)) {
    if (std::count(group.properties.begin(), group.properties.end(), entry.name) == 0) continue;
    const std::unique_ptr<Property> property = entry.make(group.plan);
    const bool needs_end = dynamic_cast<const ordain::check::isolation::StrictSerializable*>(
                               property.get()) != nullptr;
    if (entry.kind == PropertyKind::eventually || timed.contains(entry.name) || needs_end)
      out.push_back(entry.name);
  }
  return out;
}

bool has_work(GlobalModel& model, const ExplorePath& path) {
  bool found = false;
  walk(model, path, [&](const WalkedStep& step) {
    if (step.effects == nullptr) return;
    for (const auto& change : step.effects->timers) found = found || change.timer.ends_work;
  });
  return found;
}

// Returns why a path that no timed run confirms proves nothing.
std::string refuted_path_text(GlobalModel& model, const FoundViolation& found, bool is_late) {
  const std::string& property = found.violation.property;
  const std::string path = "path to a violation of " + property + " does not lead there ";
  const std::string exclude = ", or exclude the property with \"-" + property + "\" in /properties";
  if (is_late) {
    return "the protocol assumes synchrony, and the search's " + path +
           "when all messages and timers are on time: explore a story, or use `fuzz`";
  }
  if (has_work(model, found.path)) {
    return "the search ignores time, and its " + path +
           "when clocks run and work ends on time: explore a story, use `fuzz`" + exclude;
  }
  return "the search stops all clocks, and its " + path +
         "when they run: use `fuzz` for a protocol that reads its clock" + exclude;
}

// Takes a path's timed run along failure_path.h.
void examine_timed_run(const Registry& registry, const Scenario& scenario, const Value& tree,
                       const ExploreOptions& options, bool shrinks, Counterexample& out) {
  std::string path = options.save_as;
  if (path.empty() && options.save_repros) {
    const bool has_folder = scenario.name.find('/') != std::string::npos;
    path = (has_folder ? safe_file_name(scenario.name) : scenario.name) + "-" +
           out.violation.property + ".repro.json";
  }
  SavedFailure saved;
  ReproFiles files(registry, {path, scenario.source, false, shrinks}, tree, saved,
                   options.control.warn);
  FailurePlan plan{
      .store = path.empty() ? nullptr : &files, .verifies = true, .violation = &out.violation};
  plan.progress = options.control.progress;
  if (shrinks) plan.shrinking.emplace().stop = options.control.stop;
  const Scenario found = read_scenario(tree, scenario.source, registry);
  ExaminedFailure examined = examine_failure(registry, found, plan);
  if (examined.divergence) throw NondeterminismError(difference_text(*examined.divergence));
  out.timed_run = examined.shrunk_run.value_or(found);
  out.timed_steps = std::move(examined.steps);
  out.repro = saved.repro;
  if (out.repro.empty()) out.no_repro = saved.trouble;
  if (!out.repro.empty() && !saved.trouble.empty()) options.control.warn({saved.trouble});
}

// Returns nothing, and adds the reason to `refuted`, if a timed run does not confirm the path.
std::optional<Counterexample> counterexample_of(const Registry& registry, const Scenario& scenario,
                                                Search& search, const FoundViolation& found,
                                                const ExploreOptions& options, bool shrinks,
                                                std::vector<std::string>& refuted) {
  Counterexample out;
  out.violation = found.violation;
  out.steps = static_cast<uint32_t>(found.path.steps.size());
  out.story = tell_path(search.model(), found.path, teller(scenario, registry));
  auto timed = timed_repro(scenario, registry, search.model(), found, out.no_repro);
  std::string why;
  const bool needs_time = !timed && schedule_path(search.model(), found.path, why);
  const bool is_synchronous = stepwise::depends_on_timing(scenario, registry);
  if (timed && is_synchronous)
    timed = synchronous_repro(scenario, registry, *timed, found.violation);
  if (!timed && (needs_time || is_synchronous)) {
    refuted.push_back(refuted_path_text(search.model(), found, !needs_time));
    return std::nullopt;
  }
  if (!timed) {
    out.no_repro = "this path cannot be replayed as a simulated run: " + out.no_repro;
    return out;
  }
  for (const Violation& violation : timed->result.violations) {
    if (violation.property == found.violation.property) out.violation = violation;
  }
  examine_timed_run(registry, scenario, timed->tree, options, shrinks, out);
  return out;
}

Evidence activity_of_search(const Scenario& scenario, const ExploredInput& input) {
  const bool has_input =
      input.has_fact || input.checks_states || (input.checks_operations && !input.invoked.empty());
  Evidence out{.watched_runs = 1, .runs_with_input = has_input ? 1U : 0U};
  out.findings = input.findings;
  out.runs_with_facts = input.has_fact ? 1 : 0;
  out.runs_with_elections = input.has_election ? 1 : 0;
  out.explored_operations =
      !input.invoked.empty() || (input.checks_operations && scenario.group().plan.operations > 0);
  return out;
}

}  // namespace

std::shared_ptr<const JobGoal> awaited_job(const Registry& registry, const Scenario& scenario) {
  const Value* blocked = scenario.tree.at_pointer("/expect/blocked");
  if (blocked != nullptr && blocked->flag) return nullptr;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
      if (entry.kind != PropertyKind::eventually) continue;
      const std::shared_ptr<const Property> goal = entry.make(group.plan);
      if (auto job = std::dynamic_pointer_cast<const JobGoal>(goal)) return job;
    }
  }
  return nullptr;
}

std::string why_undecided(const Scenario& scenario, const ExploreResult& result) {
  if (!result.undecided.empty() || !result.violations.empty()) return result.undecided;
  if (result.cut == CutBy::interrupted) return "the search was interrupted";
  if (result.cut != CutBy::max_states) return "";
  return "the search stopped at its limit of " + std::to_string(scenario.explore.max_states) +
         " states: raise --max-states or lower the bounds";
}

Conclusion conclude_search(const Scenario& scenario, const ExploreResult& result,
                           const std::vector<Counterexample>& found) {
  RunResult all;  // the paths count as one run
  for (const Counterexample& one : found) all.violations.push_back(one.violation);
  all.undecided = why_undecided(scenario, result);
  if (!all.undecided.empty()) all.verdict = Verdict::undecided;
  if (!found.empty()) all.verdict = Verdict::violation;
  all.messages.sent = result.message_kinds;
  Evidence activity;
  if (result.input) {
    all.operations.invoked = result.input->invoked.size();
    all.operations.ok = result.input->ok.size();
    activity = activity_of_search(scenario, *result.input);
  }
  Scenario searched = scenario;
  searched.has_chosen_faults = true;
  Conclusion out = conclude(searched, all, activity);
  if (!out.passed() && out.first_of_a_run() == nullptr) return out;  // its input is lacking
  if (result.cut == CutBy::interrupted) out.add(interruption());
  const char* clean = result.cut == CutBy::depth ? "no violation up to the depth bound"
                                                 : "no violation within the bounds";
  out.summary = verdict_text(scenario.expect, all.verdict, all.violations,
                             all.undecided.empty() ? clean : all.undecided);
  return out;
}

namespace {

// A caller of the library may have set them without the tree.
bool has_given_bounds(const Scenario& scenario) {
  for (const std::string key : {"timeouts", "timers", "depth", "max_states", "order"}) {
    if (scenario.tree.at_pointer("/explore/" + key) != nullptr) return true;
  }
  const ExploreSpec &given = scenario.explore, usual;
  return given.timeouts != usual.timeouts || !given.timers.by_name.empty() ||
         given.depth != usual.depth || given.max_states != usual.max_states ||
         given.order != usual.order;
}

// The searches of one scenario, under its own bounds or under rising ones.
class ModelCheck {
 public:
  ModelCheck(const Registry& registry, const Scenario& scenario, const ExploreOptions& options,
             bool shrinks)
      : registry_(registry),
        bounded_(explorable(registry, scenario)),
        spec_(prepare(registry, bounded_).spec),
        job_(awaited_job(registry, bounded_)),
        options_(options),
        shrinks_(shrinks) {}

  ExploreOutcome run();

 private:
  ExploreOutcome raise_bounds();
  ExploreOutcome search(std::optional<uint64_t> budget = {});
  ExploreOutcome judged(ExploreOutcome out);

  const Registry& registry_;
  Scenario bounded_;
  RunSpec spec_;
  std::shared_ptr<const JobGoal> job_;
  const ExploreOptions& options_;
  bool shrinks_;
  std::optional<Search> search_;  // the latest
  uint64_t cost_ = 0;             // of all searches, in states
};

ExploreOutcome ModelCheck::run() {
  const PathClaimScope claims;
  std::optional<OutputFile> file;  // tries the path before the search, and keeps a pipe open
  if (!options_.save_as.empty()) file.emplace("--save-repro", options_.save_as, bounded_.source);
  if (options_.on_start) options_.on_start(bounded_);
  // A later violation may need more timeouts than the first, at which the raising would stop.
  return has_given_bounds(bounded_) || options_.all_properties ? judged(search()) : raise_bounds();
}

// Returns the first search that finds something, or else the last one that is complete.
ExploreOutcome ModelCheck::raise_bounds() {
  std::optional<ExploreOutcome> last;
  RaisedBounds raised;
  for (uint32_t timeouts = 0; timeouts <= kMostRaisedTimeouts; ++timeouts) {
    bounded_.explore.timeouts = {timeouts};
    ExploreOutcome next = search(kRaisingBudget);
    const ExploreResult& result = next.result;
    const bool is_clean = result.violations.empty() && result.undecided.empty();
    if (result.cut == CutBy::max_states || result.cut == CutBy::memory)
      raised.unfinished_timeouts = timeouts;
    const bool found_nothing =
        result.violations.empty() && (is_clean || result.cut == CutBy::memory);
    if (raised.unfinished_timeouts && found_nothing && last && last->status == Status::passed)
      break;
    if (raised.unfinished_timeouts && is_clean) {
      bounded_.explore.depth = {std::clamp(result.depth, 1U, Bound::kMost)};
      last = judged(search());
      break;
    }
    // If one more timeout adds no state, then the bound has held back no timer.
    const bool is_final =
        !is_clean || result.cut != CutBy::none || (last && last->result.states == result.states);
    last = judged(std::move(next));
    if (is_final) break;
  }
  last->raised = raised;
  return std::move(*last);
}

// A budget only ends the search, so one that finishes is the same as without it.
ExploreOutcome ModelCheck::search(std::optional<uint64_t> budget) {
  const uint64_t earlier = cost_;
  bool is_spent = false;
  const auto go_on = [&](const ExploreProgress& now) {
    options_.control.report({"states", now.states, 0, "depth " + std::to_string(now.depth)});
    if (options_.control.stopped()) return false;
    cost_ = earlier + now.states + now.computed * kStatesForComputed;
    is_spent = budget && cost_ > *budget;
    return !is_spent;
  };
  search_.emplace(spec_, bounded_.explore,
                  ordain::ExploreOptions{!options_.all_properties, go_on, options_.jobs});
  if (job_) search_->model().graph().ledgers().await_job(*job_);
  const auto start = std::chrono::steady_clock::now();
  ExploreOutcome out{{}, bounded_, Names(make_cast(spec_)), search_->run()};
  const auto spent = std::chrono::steady_clock::now() - start;
  out.wall_ms = std::chrono::duration_cast<std::chrono::milliseconds>(spent).count();
  if (is_spent) out.result.cut = CutBy::max_states;
  return out;
}

// Confirms the paths of the latest search, and gives it its verdict.
ExploreOutcome ModelCheck::judged(ExploreOutcome out) {
  if (out.result.undecided.empty()) {
    out.result.undecided = why_nothing_is_checked(bounded_, registry_, false);
  }
  const bool has_ended = out.result.cut == CutBy::none || out.result.cut == CutBy::depth;
  if (has_ended && out.result.undecided.empty() && out.result.input &&
      out.result.input->awaits_job && out.result.violations.empty()) {
    out.result.undecided =
        "the job ended on no path, so its result was not checked; raise the bounds, such as " +
        std::string(out.result.cut == CutBy::depth ? "--depth" : "--timeouts") +
        ", or set /expect/blocked=true";
  }
  out.result.unchecked = unchecked_properties(registry_, bounded_);
  std::vector<std::string> refuted;
  ExploreOptions saving = options_;
  for (FoundViolation& found : std::exchange(out.result.violations, {})) {
    std::optional<Counterexample> path;
    try {
      found.violation = violation_on_path(search_->model(), found);
      path = counterexample_of(registry_, bounded_, *search_, found, saving, shrinks_, refuted);
      if (path && path->timed_run) saving.save_as.clear();
    } catch (const std::exception&) {
      if (!platform::has_blocked_handler()) throw;
    }
    if (!path && platform::has_blocked_handler()) {
      path.emplace().violation = found.violation;
      path->no_repro = "the crash has left this process unable to repeat the path";
    }
    if (path) {
      out.counterexamples.push_back(std::move(*path));
      out.result.violations.push_back(std::move(found));
    }
  }
  if (!refuted.empty()) out.result.undecided = refuted.front();
  set_conclusion(out, conclude_search(bounded_, out.result, out.counterexamples));
  return out;
}

}  // namespace

void require_saved(const std::string& repro, const std::string& trouble) {
  if (repro.empty() && !trouble.empty())
    throw InputError("--save-repro", Problem{"", trouble, "", ""});
}

ExploreOutcome explore(const Registry& registry, const Scenario& scenario,
                       const ExploreOptions& options) {
  ExploreOutcome out = ModelCheck(registry, scenario, options, false).run();
  for (const Counterexample& each : out.counterexamples) {
    if (each.timed_run) require_saved(each.repro, each.no_repro);
  }
  return out;
}

// A breadth-first path is a shortest one already.
ExploreOutcome explore_for_report(const Registry& registry, const Scenario& scenario,
                                  const ExploreOptions& options) {
  const bool shrinks = scenario.explore.order == SearchOrder::depth_first;
  return ModelCheck(registry, scenario, options, shrinks).run();
}

}  // namespace ordain::api
