#include <ordain/run.h>

#include <algorithm>

#include "sim/core/node_error.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/cause/why.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/explore/repeated_runs.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/explore/shrink/witnesses.h"
#include "sim/run/export/event_text.h"
#include "tools/api/failure_path.h"
#include "tools/api/run_steps.h"

namespace ordain::api {
namespace {

constexpr uint64_t kShortRepro = 40;  // steps; a shrunk repro up to this length is not shrunk again

bool has_programs(const RunSpec& spec) {
  return std::any_of(spec.groups.begin(), spec.groups.end(),
                     [](const GroupSpec& group) { return group.runs_programs(); });
}

// The violation to explain: the saved one, or else the first.
struct WhySubject {
  Violation violation;
  bool is_saved = false;
  std::string remark;  // a sentence that names it, if the reader may expect another
};

WhySubject subject_of_why(const PreparedRun& failing, const Control& control) {
  const RunResult result = drive(failing.scenario, failing.spec, {.stop = control.stop});
  SIM_ASSERT(!result.violations.empty());
  const Violation* saved = saved_violation(failing.scenario, result);
  WhySubject out{saved != nullptr ? *saved : result.violations.front(), saved != nullptr, ""};
  const std::string lead = "This answer is about " + out.violation.property;
  const Value* property = failing.scenario.tree.at_pointer("/repro/property");
  if (property != nullptr && property->text != out.violation.property) {
    out.remark = lead + ", not the saved violation of " + property->text + ". ";
  } else if (result.violations.size() > 1) {
    out.remark = lead + ". ";
  }
  return out;
}

NumberedSteps steps_to_violation(const PreparedRun& failing, const Violation& violation,
                                 const RecordStepsOptions& options) {
  const uint64_t seed = failing.scenario.seed;
  return record_steps(failing.spec, seed,
                      shrinking::with_witnesses(failing.spec, seed, violation, options.stop),
                      options);
}

// The search copies the run hundreds of times, which programs cannot afford.
ToldWhy search_counterfactual(const PreparedRun& failing, const NumberedSteps& steps,
                              const Control& control) {
  if (has_programs(failing.spec)) return {};
  Timeline timeline(failing.spec, failing.scenario.seed, [](const World&, uint32_t) {});
  WhySearch search(failing.spec, failing.scenario.seed, timeline, &steps);
  while (search.advance()) {
    if (control.stopped()) throw Interrupted{};
    control.report({"runs", search.found().runs, 0, "trying the run without single faults"});
  }
  return tell(search, failing.spec);
}

ExaminedFailure examine_for_why(const Registry& registry, const PreparedRun& failing,
                                const WhySubject& subject, bool shrinks, const Control& control) {
  Scenario scenario = failing.scenario;
  FailurePlan plan{.violation = &subject.violation, .spec = &failing.spec, .stop = control.stop};
  if (shrinks) {
    if (!subject.is_saved) scenario.tree.erase("repro");
    plan.shrinking.emplace().progress = [&](const ShrinkProgress& now) {
      control.report({"replays", now.replays, 0, "shrinking"});
    };
  }
  ExaminedFailure out = examine_failure(registry, scenario, plan);
  if (out.divergence) throw NondeterminismError(difference_text(*out.divergence));
  if (out.is_interrupted) throw Interrupted{};
  return out;
}

// Shrinking has already tried the run without each of its faults.
std::string cause_among_faults(const Scenario& shrunk) {
  const Value* minimal = shrunk.repro()->find("minimal");
  const size_t faults = shrunk.faults.size();
  if (shrunk.story) return "";  // it may need the faults among its entries
  if (faults == 0) return "The failure needs none of the scenario's faults. ";
  if (minimal == nullptr || !minimal->flag) {
    return "The failure shrinks to " + count(faults, "fault") + ", and may need fewer. ";
  }
  return faults == 1 ? "One fault causes the failure; without it, this run does not fail so. "
                     : "The failure needs " + count(faults, "fault") +
                           "; without any one of them, this run does not fail so. ";
}

}  // namespace

NumberedSteps counterexample(const Registry& registry, const PreparedRun& failing,
                             const Violation& violation, const Control& control) {
  const RepeatedRuns repeated;
  return steps_to_violation(failing, violation,
                            step_options(failing.scenario, registry, control.stop));
}

ToldWhy explain(const Registry& registry, const PreparedRun& failing, const Control& control) {
  const RepeatedRuns repeated;
  const bool is_cluster = failing.scenario.nodes.is_cluster_file();
  const WhySubject subject = subject_of_why(failing, control);
  bool shrinks = !is_shrunk(failing.scenario);
  ExaminedFailure shown = examine_for_why(registry, failing, subject, shrinks, control);
  if (!shrinks && !is_cluster && shown.steps.count - shown.steps.after_healing > kShortRepro) {
    shrinks = true;
    shown = examine_for_why(registry, failing, subject, shrinks, control);
  }
  const StepsOrigin origin = shown.shrunk ? StepsOrigin::shrunk
                             : shrinks    ? StepsOrigin::not_shrunk
                                          : StepsOrigin::already_shrunk;
  const NumberedSteps none;
  ToldWhy out;
  if (subject.violation.property != kNoHang) {  // each trial would wait for the handler's limit
    out = search_counterfactual(failing, origin == StepsOrigin::not_shrunk ? none : shown.steps,
                                control);
  }
  out.conclude(std::move(shown.steps), origin);
  if (shown.shrunk_run) out.shrunk_run = std::make_shared<Scenario>(*shown.shrunk_run);
  if (!is_cluster) {
    out.cause.insert(0, subject.remark);
  } else if (origin != StepsOrigin::not_shrunk) {
    out.cause = cause_among_faults(shown.shrunk_run.value_or(failing.scenario)) +
                "Check the last operations, and the servers' logs from the first fault on.";
  }
  return out;
}

ToldWhy explain(const PreparedRun& failing, const Control& control) {
  const WhySubject subject = subject_of_why(failing, control);
  FactPhrases phrases;
  phrases.shows_messages = has_programs(failing.spec);
  phrases.hides_packets = failing.scenario.nodes.is_cluster_file();
  NumberedSteps steps =
      steps_to_violation(failing, subject.violation, {phrases, nullptr, control.stop});
  ToldWhy out = search_counterfactual(failing, {}, control);
  out.conclude(std::move(steps), StepsOrigin::not_shrunk);
  out.cause.insert(0, subject.remark);
  return out;
}

}  // namespace ordain::api
