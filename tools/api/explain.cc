#include <ordain/run.h>

#include <algorithm>

#include "sim/explore/campaign/execute.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/explore/repeated_runs.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/explore/shrink/witnesses.h"
#include "sim/run/export/event_text.h"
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
                                 RecordStepsOptions options) {
  options.phrases.shows_messages = options.phrases.shows_messages || has_programs(failing.spec);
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

ShrinkOutcome shrink_for_why(const Registry& registry, const PreparedRun& failing,
                             const WhySubject& subject, const Control& control) {
  Scenario scenario = failing.scenario;
  if (!subject.is_saved) scenario.tree.erase("repro");
  ordain::ShrinkOptions limits;
  limits.stop = control.stop;
  limits.progress = [&](const ShrinkProgress& now) {
    control.report({"replays", now.replays, 0, "shrinking"});
  };
  ShrinkOutcome out = ordain::shrink(scenario, registry, limits);
  if (control.stopped()) throw Interrupted{};
  return out;
}

std::shared_ptr<const Scenario> shrunk_run_of(const ShrinkOutcome& outcome,
                                              const Registry& registry) {
  if (!outcome.recurs) return nullptr;
  return std::make_shared<Scenario>(read_scenario(outcome.scenario, "the shrunk run", registry));
}

// Shrinking has already tried the run without each of its faults.
std::string cause_among_faults(const Scenario& shrunk) {
  const Value* minimal = shrunk.repro()->find("minimal");
  const size_t faults = shrunk.faults.size();
  if (faults == 0) return "The failure needs none of the scenario's faults. ";
  if (minimal == nullptr || !minimal->flag) {
    return "The failure shrinks to " + count(faults, "fault") + ", and may need fewer. ";
  }
  return faults == 1 ? "One fault causes the failure; without it, this run does not fail so. "
                     : "The failure needs " + count(faults, "fault") +
                           "; without any one of them, this run does not fail so. ";
}

ToldWhy explain_real_servers(const Registry& registry, const PreparedRun& failing,
                             const Control& control) {
  ToldWhy out;
  const bool shrinks = !is_shrunk(failing.scenario);
  const WhySubject subject = subject_of_why(failing, control);
  ShrinkOutcome outcome =
      shrinks ? shrink_for_why(registry, failing, subject, control) : ShrinkOutcome{};
  if (outcome.recurs) {
    out.conclude(std::move(outcome.steps), StepsOrigin::shrunk);
    out.shrunk_run = shrunk_run_of(outcome, registry);
    out.cause = cause_among_faults(*out.shrunk_run);
  } else {
    out.conclude(steps_to_violation(failing, subject.violation,
                                    step_options(failing.scenario, registry, control.stop)),
                 shrinks ? StepsOrigin::not_shrunk : StepsOrigin::already_shrunk);
    if (shrinks) return out;
    out.cause = cause_among_faults(failing.scenario);
  }
  out.cause += "Check the last operations, and the servers' logs from the first fault on.";
  return out;
}

}  // namespace

NumberedSteps counterexample(const Registry& registry, const PreparedRun& failing,
                             const Violation& violation, const Control& control) {
  const RepeatedRuns repeated;
  const uint64_t seed = failing.scenario.seed;
  return record_steps(failing.spec, seed,
                      shrinking::with_witnesses(failing.spec, seed, violation, control.stop),
                      step_options(failing.scenario, registry, control.stop));
}

ToldWhy explain(const Registry& registry, const PreparedRun& failing, const Control& control) {
  const RepeatedRuns repeated;
  if (failing.scenario.nodes.is_cluster_file()) {
    return explain_real_servers(registry, failing, control);
  }
  const WhySubject subject = subject_of_why(failing, control);
  NumberedSteps steps = steps_to_violation(failing, subject.violation,
                                           step_options(failing.scenario, registry, control.stop));
  StepsOrigin origin = StepsOrigin::already_shrunk;
  std::shared_ptr<const Scenario> shrunk_run;
  if (!is_shrunk(failing.scenario) || steps.count - steps.after_healing > kShortRepro) {
    ShrinkOutcome outcome = shrink_for_why(registry, failing, subject, control);
    origin = outcome.recurs ? StepsOrigin::shrunk : StepsOrigin::not_shrunk;
    shrunk_run = shrunk_run_of(outcome, registry);
    if (outcome.recurs) steps = std::move(outcome.steps);
  }
  const NumberedSteps none;
  ToldWhy out =
      search_counterfactual(failing, origin == StepsOrigin::not_shrunk ? none : steps, control);
  out.conclude(std::move(steps), origin);
  out.shrunk_run = std::move(shrunk_run);
  out.cause.insert(0, subject.remark);
  return out;
}

ToldWhy explain(const PreparedRun& failing, const Control& control) {
  const WhySubject subject = subject_of_why(failing, control);
  FactPhrases phrases;
  phrases.hides_packets = failing.scenario.nodes.is_cluster_file();
  NumberedSteps steps =
      steps_to_violation(failing, subject.violation, {phrases, nullptr, control.stop});
  ToldWhy out = search_counterfactual(failing, {}, control);
  out.conclude(std::move(steps), StepsOrigin::not_shrunk);
  out.cause.insert(0, subject.remark);
  return out;
}

}  // namespace ordain::api
