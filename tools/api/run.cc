#include <ordain/run.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/counterexample/mutant_effects.h"
#include "sim/explore/record/run_recorder.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/export/event_text.h"
#include "sim/run/verify.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/without_mutants.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

void keep_machines(const World& world, RunOutcome& out) {
  for (const NodeId node : world.groups().servers()) {
    auto folder = world.table(node).program_folder(world.slot(node));
    if (folder) out.folders[world.groups().name(node)] = std::move(folder);
  }
  for (NodeId node(0); node.value < world.groups()[0].size; ++node.value) {
    auto sockets = world.table(node).sockets_used(world.slot(node));
    if (sockets) out.sockets[world.groups().name(node)] = std::move(sockets);
  }
}

void watch_progress(const PreparedRun& prepared, const Control& control, RunWatch& watch) {
  const bool is_slow = prepared.spec.group().runs_programs();
  if (is_slow) control.report({"events", 0, 0, "starting the nodes"});
  watch.before_step = [&control, is_slow, steps = uint64_t{0}](const World& world) mutable {
    if (++steps % 4096 != 0 && !is_slow) return;
    control.report(
        {"events", world.trace().count(), 0, format_seconds(world.now().ns) + " of virtual time"});
  };
}

// Adds to the callbacks that `watch` has.
void record_steps_of(RunWatch& watch, std::optional<RunRecorder>& recorder) {
  for (auto* callback : {&watch.before_step, &watch.after_steps}) {
    *callback = [&recorder, also = *callback](const World& world) {
      recorder->end_step(world);
      if (also) also(world);
    };
  }
}

// Keeps the events that an overview's recorder needs, and all those of some kinds.
class OverviewFilter final : public ordain::detail::TraceSelector {
 public:
  OverviewFilter(std::optional<RunRecorder>& recorder, uint32_t kinds)
      : recorder_(recorder), kinds_(kinds) {}

  bool keeps(EventKind kind, NodeId node, uint64_t number, Time time, uint16_t channel,
             const Fact* fact) override {
    // The nodes start before the recorder exists.
    const bool is_needed = recorder_ ? recorder_->skim(kind, node, {number, time}, channel, fact)
                                     : kind != EventKind::send;
    return is_needed || (kinds_ & kind_bits(kind)) != 0;
  }

 private:
  std::optional<RunRecorder>& recorder_;
  uint32_t kinds_;
};

// Each of these repeats the run.
void add_descriptions(const Registry& registry, const PreparedRun& prepared,
                      const RunOptions& options, RunOutcome& out) {
  const Scenario& scenario = prepared.scenario;
  const RunResult& result = out.result;
  if (const Violation* violation = main_violation(scenario, result)) {
    if (options.explain) out.cause = explain(registry, prepared, options.control);
    if (options.number_steps) {
      out.steps = counterexample(registry, prepared, *violation, options.control);
    }
  }
  if (options.find_mutant_steps && result.events <= kMostComparedEvents) {
    out.mutants =
        find_mutant_activity(registry, scenario, prepared.spec, scenario.seed, result.virtual_time);
  }
}

}  // namespace

void set_divergence(RunOutcome& run, std::optional<Divergence> divergence) {
  run.divergence = std::move(divergence);
  if (!run.divergence) return;
  const uint64_t seed = run.result.seed;
  add_reason(run, {VerdictRule::determinism, "two runs of seed " + std::to_string(seed) + " differ",
                   1, seed});
}

std::string MutantActivity::text(const Names& names) const {
  const std::string name = mutant + (groups.empty() ? "" : " in " + join(groups, ", ")) + ": ";
  if (steps.empty()) return name + "had no effect in this run";
  const PlantedStep& first = steps.front();
  return name + "took effect " +
         (steps.size() == 1 ? "" : count(steps.size(), "time") + ", first ") + "at " +
         format_seconds(first.time.ns) + ", event " + std::to_string(first.event) +
         (first.node.valid() ? ", on " + names.node(first.node) : "");
}

void MutantActivity::write(JsonWriter& out, const Names& names) const {
  out.begin_object();
  out.field("mutant", mutant);
  if (!groups.empty()) out.field("groups", groups);
  out.field("steps", steps.size());
  if (!steps.empty()) {
    const PlantedStep& first = steps.front();
    out.key("first");
    out.begin_object();
    out.field("event", first.event);
    out.field("virtual_time_ns", first.time);
    out.key("node");
    first.node.valid() ? out.string(names.node(first.node)) : out.null();
    out.end_object();
  }
  out.end_object();
}

std::vector<MutantActivity> find_mutant_activity(const Registry& registry, const Scenario& scenario,
                                                 const RunSpec& spec, uint64_t seed, Time until) {
  std::vector<MutantActivity> out;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const std::string& mutant : group.plan.mutants) {
      auto known = std::find_if(out.begin(), out.end(),
                                [&](const MutantActivity& one) { return one.mutant == mutant; });
      if (known == out.end()) known = out.insert(known, {mutant, {}, {}});
      if (!group.name.empty()) known->groups.push_back(group.name);
    }
  }
  for (MutantActivity& one : out) {
    const PreparedRun correct = prepare(registry, without_mutant(scenario, one.mutant), seed);
    one.steps = planted_steps(spec, correct.spec, seed, until);
  }
  return out;
}

PreparedRun prepare(const Registry& registry, const Scenario& scenario,
                    std::optional<uint64_t> seed) {
  return prepare_run(scenario, registry, seed.value_or(scenario.seed));
}

RunOutcome run(const Registry& registry, const Scenario& scenario, const RunOptions& options) {
  return run(registry, prepare(registry, scenario, options.seed), options);
}

RunOutcome run(const Registry& registry, const PreparedRun& prepared, const RunOptions& options) {
  RunSummary summary;
  return run_summarized(registry, prepared, options, summary);
}

RunOutcome run_summarized(const Registry& registry, const PreparedRun& prepared,
                          const RunOptions& options, RunSummary& summary) {
  const Scenario& scenario = prepared.scenario;
  RunOutcome out{scenario, {}, Names(Groups(), {})};
  std::optional<RunRecorder> recorder;
  RunWatch watch{.keep_history = options.keep_history,
                 .stop = options.control.stop,
                 .keep_trace = options.keep_trace,
                 .stop_at_violation = options.stop_at_violation};
  watch.on_start = [&](const World& world) {
    out.names = Names(world);
    if (options.keep_record) recorder.emplace(registry, prepared, &world, options.record_messages);
    if (options.on_start) options.on_start(out.names);
  };
  const bool needs_all = may_meet_no_work(scenario) || options.keep_trace || !options.outline;
  OverviewFilter filter(recorder, needs_all ? kAllKinds : options.outline->kinds);
  if (options.outline) watch.filter = &filter;
  if (options.on_event || options.keep_record) {
    watch.on_event = [&](const TraceEvent& event, const Scenario& /*sampled*/) {
      if (recorder && options.outline) recorder->take_outline(event);
      if (recorder && !options.outline) recorder->take(event);
      const bool failed = event.kind == EventKind::operation && event.op.phase == OpPhase::failed;
      if (failed && !event.op.asked) ++out.unsent_operations;
      if (options.on_event) options.on_event(event);
    };
  }
  if (options.control.progress) watch_progress(prepared, options.control, watch);
  if (options.keep_folders)
    watch.after_steps = [&](const World& world) { keep_machines(world, out); };
  if (options.keep_record) record_steps_of(watch, recorder);
  JudgedRun judged = execute(scenario, prepared.spec, watch);
  const RunResult& result = out.result = std::move(judged.result);
  summary = std::move(judged.summary);
  set_conclusion(out, conclude(scenario, summary));
  out.warnings = run_warnings(scenario, result, true);
  try {
    add_descriptions(registry, prepared, options, out);
  } catch (const std::exception&) {
    if (!platform::has_blocked_handler()) throw;  // the verdict stands without them
  }
  if (recorder) out.record = std::make_shared<RunRecord>(recorder->finish(result));
  if (options.verify) set_divergence(out, verify(prepared.spec, scenario.seed));
  return out;
}

}  // namespace ordain::api
