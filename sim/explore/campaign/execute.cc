#include "sim/explore/campaign/execute.h"

#include "sim/base/error.h"
#include "sim/base/interrupted.h"
#include "sim/explore/campaign/activity.h"
#include "sim/explore/strategy/guide.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/unused_faults.h"
#include "sim/scenario/in_vain.h"

namespace ordain {
namespace {

// Shows the events after the first `seen`. Returns how many the trace keeps.
size_t show_events(Trace& trace, size_t seen, const Scenario& sampled, const RunWatch& watch,
                   Guide* guide) {
  const std::vector<TraceEvent>& events = trace.events();
  if (watch.on_event && !platform::is_child_ahead()) {
    for (; seen < events.size(); ++seen) watch.on_event(events[seen], sampled);
  }
  if (!watch.keep_trace) guide != nullptr ? guide->forget() : trace.forget_events();
  if (events.size() <= kMostKeptEvents) return events.size();
  throw InputError(sampled.source, Problem{"", "the run has too many events to keep",
                                           "at most " + std::to_string(kMostKeptEvents) +
                                               "; shorten its duration with --set /duration=...",
                                           ""});
}

RunSpec& with_observers(RunSpec& spec, Activity& activity) {
  activity.watch(spec);
  return spec;
}

// Keeps the facts that tell what became of a group's scripted steps. It is cheaper than a trace.
class StepListener final : public PropertyOf<StepListener> {
 public:
  StepListener(const ScriptedSteps& steps, std::vector<FactEvent>& kept)
      : steps_(&steps), kept_(&kept) {}
  std::string_view name() const override { return "scripted_steps"; }
  std::vector<const FactType*> facts() const override { return steps_->facts; }
  void on_fact(const FactEvent& event, Report& /*report*/) override { kept_->push_back(event); }

 private:
  const ScriptedSteps* steps_;
  std::vector<FactEvent>* kept_;
};

// Tracing slows a run down, so only a written fault is worth it.
RunResult drive_and_watch_faults(const Scenario& sampled, const RunSpec& spec,
                                 const RunWatch& watch, const Steering& steering) {
  if (!may_meet_no_work(sampled)) return drive(sampled, spec, watch, steering);
  UnusedFaults unused;
  RunWatch both = watch;
  both.on_event = [&](const TraceEvent& event, const Scenario& scenario) {
    unused.take(event);
    if (watch.on_event) watch.on_event(event, scenario);
  };
  RunResult out = drive(sampled, spec, both, steering);
  unused.mark(out.struck);
  return out;
}

JudgedRun judged_run(const Scenario& sampled, RunResult result, const Activity& activity,
                     bool replaces_faults) {
  RunSummary summary = summarize(sampled, result, replaces_faults);
  summary.evidence.add(activity.evidence());
  return {std::move(result), std::move(summary)};
}

}  // namespace

RunResult drive(const Scenario& sampled, const RunSpec& spec, const RunWatch& watch,
                const Steering& steering) {
  const platform::RunAheadScope scope;
  const bool is_traced = watch.keep_trace || watch.on_event || steering.needs_trace;
  const bool is_watched = watch.stop || watch.before_step;
  std::optional<detail::LazyHashes> lazy;
  if (steering.omits_digest) lazy.emplace();
  Run run(spec, sampled.seed,
          {is_traced, watch.keep_history, watch.stop_at_violation, steering.guide, nullptr,
           steering.steps, watch.filter, steering.omits_digest});
  World& world = run.world();
  if (is_traced && steering.guide != nullptr) steering.guide->follow(world.trace());
  if (steering.on_start) steering.on_start(world);
  if (watch.on_start && !platform::is_child_ahead()) watch.on_start(world);
  size_t seen = 0;
  do {
    if (is_traced) seen = show_events(world.trace(), seen, sampled, watch, steering.guide);
    if (is_watched && !platform::is_child_ahead()) {
      if (watch.stop && watch.stop()) throw Interrupted{};  // one step may take a second
      if (watch.before_step) watch.before_step(world);
    }
    if (steering.before_step) steering.before_step(world);
  } while (run.step());
  if (platform::is_child_ahead()) return run.finish();
  if (is_traced) show_events(world.trace(), seen, sampled, watch, nullptr);
  if (steering.after_steps) steering.after_steps(world);
  if (watch.after_steps) watch.after_steps(world);
  RunResult result = run.finish();
  if (watch.on_end) watch.on_end(result);
  return result;
}

std::shared_ptr<const Overrides> overrides_with(const RunSpec& spec, Overrides more) {
  if (more.empty()) return spec.overrides;
  if (spec.overrides) more.insert(spec.overrides->begin(), spec.overrides->end());
  return std::make_shared<const Overrides>(std::move(more));
}

RunResult result_of(const RunSummary& summary) {
  RunResult out;
  out.seed = summary.seed();
  out.digest = summary.digest;
  out.verdict = summary.verdict;
  out.undecided = summary.undecided;
  out.violations = summary.violations;
  return out;
}

JudgedRun execute(const Scenario& sampled, RunSpec spec, const RunWatch& watch,
                  const Steering& steering) {
  Activity activity;
  activity.watch(spec);
  std::vector<FactEvent> step_facts;
  for (size_t i = 0; i < sampled.groups.size(); ++i) {
    const ScenarioGroup& group = sampled.groups[i];
    if (!group.scripted_steps.judge || group.scripted_steps.judge(group.plan, {}).empty()) continue;
    spec.groups[i].properties.emplace_back(
        [listener = StepListener(group.scripted_steps, step_facts)] { return listener.clone(); });
  }
  const size_t properties = spec.group().properties.size();
  if (steering.add_listeners) steering.add_listeners(spec);
  spec.group().listeners = spec.group().properties.size() - properties;
  RunResult result = drive_and_watch_faults(sampled, spec, watch, steering);
  result.step_facts = std::move(step_facts);
  return judged_run(sampled, std::move(result), activity, steering.replaces_faults);
}

SharedPrefix::SharedPrefix(const Scenario& sampled, RunSpec spec)
    : sampled_(sampled),
      activity_(std::make_shared<Activity>()),
      run_(with_observers(spec, *activity_), sampled.seed) {}

bool SharedPrefix::advance_to(uint64_t steps) {
  const platform::RunAheadScope scope;
  while (steps_ < steps && run_.step()) ++steps_;
  return steps_ == steps && run_.world().copyable();
}

JudgedRun SharedPrefix::execute(const std::function<void(World&)>& change) {
  const platform::RunAheadScope scope;
  Activity of_prefix = *activity_;  // the observers of all copies write to the same object
  Run run = run_;
  change(run.world());
  while (run.step()) {
  }
  JudgedRun out = judged_run(sampled_, run.finish(), *activity_, false);
  *activity_ = std::move(of_prefix);
  return out;
}

}  // namespace ordain
