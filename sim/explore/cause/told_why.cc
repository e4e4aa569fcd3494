#include "sim/explore/cause/told_why.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/cause/why.h"

namespace ordain {
namespace {

constexpr uint64_t kReadableSteps = 100;

// Returns "the late message of step 9", or the like for several; "" for none.
std::string late_steps_text(const NumberedSteps& steps) {
  std::vector<std::string> numbers;
  for (const NumberedStep& step : steps.steps) {
    if (step.highlighted && !step.late.empty()) numbers.push_back(std::to_string(step.number));
  }
  if (numbers.empty()) return "";
  return (numbers.size() == 1 ? "the late message of step " : "the late messages of steps ") +
         join(numbers, ", ");
}

// Returns a sentence about the highlighted steps that receive a lie, or "".
std::string lies_text(const NumberedSteps& steps) {
  const auto is_lie = [](const StepReport& report) { return report.kind == "lie"; };
  std::vector<std::string> numbers;
  for (const NumberedStep& step : steps.steps) {
    if (step.highlighted && std::any_of(step.key_reports.begin(), step.key_reports.end(), is_lie))
      numbers.push_back(std::to_string(step.number));
  }
  if (numbers.empty()) return "";
  return (numbers.size() == 1 ? " A lie arrives in step " : " Lies arrive in steps ") +
         join(numbers, ", ") + ".";
}

bool has_irregular_step(const NumberedSteps& steps) {
  return std::any_of(steps.steps.begin(), steps.steps.end(), [](const NumberedStep& step) {
    const bool fault = step.kind == EventKind::start || step.kind == EventKind::clock;
    return step.numbered && (fault || !step.late.empty());
  });
}

std::string advice_text(const NumberedSteps& steps) {
  const auto faulty = std::find_if(steps.steps.begin(), steps.steps.end(),
                                   [](const NumberedStep& step) { return step.has_mutant_effect; });
  if (faulty != steps.steps.end()) return "Check the steps in which the mutant takes effect (!).";
  if (steps.liveness) {
    return "No step violates a liveness property, and Ordain cannot tell which one prevents "
           "progress. Check what is still pending, the state at healing and the steps that repeat.";
  }
  if (steps.count == 0) return "The property is violated as the nodes start.";
  const std::string late = late_steps_text(steps);
  const bool has_witness = std::any_of(
      steps.steps.begin(), steps.steps.end(),
      [&](const NumberedStep& step) { return step.is_witness && step.number < steps.count; });
  return std::string("Ordain cannot tell which step is faulty. Check ") +
         (!has_witness   ? ""
          : late.empty() ? "the witnesses (*) and "
                         : "the witnesses (*), ") +
         "the last steps" + (late.empty() ? "" : " and " + late) + " first.";
}

const Why& found_or_nothing(const std::shared_ptr<const Why>& why) {
  static const Why nothing;
  return why ? *why : nothing;
}

}  // namespace

void ToldWhy::conclude(NumberedSteps steps, StepsOrigin origin) {
  counterexample = std::move(steps);
  shrunk = origin == StepsOrigin::shrunk;
  const std::string length = counterexample.length();
  std::string counterfactual = in_counterexample ? " " + cause : "";
  if (shrunk && passes && !in_counterexample && has_irregular_step(counterexample)) {
    counterfactual =
        " Ordain also cannot tell which faults or late messages of the original run only shift the "
        "schedule, so it offers no counterfactual.";
  }
  if (origin == StepsOrigin::not_shrunk) {
    cause = "The run has " + length + " and was not shrunk, so most may be irrelevant. ";
  } else if (counterexample.count - counterexample.after_healing > kReadableSteps) {
    cause = "The shrunk run still has " + length + ", so many may be irrelevant. ";
  } else {
    cause = (shrunk ? "The failure shrinks to " : "The counterexample has ") + length + ". ";
  }
  cause += advice_text(counterexample) + lies_text(counterexample) + counterfactual;
}

void ToldWhy::write(JsonWriter& out, std::string_view time_name) const {
  const Why& found = found_or_nothing(why);
  out.field("text", cause);
  out.field("avoidable", avoidable);
  out.field("passes", passes);
  if (found.cause) {
    out.field("without", thing);
    out.field("setting", setting);
    out.field("event", event);
    out.field("step", step);
    out.field(time_name, time);
  }
  out.field("unavoidable_step", found.unavoidable);
  write_curve(out, time_name);
  out.field("tried", found.tried);
  out.field("runs", found.runs);
  out.field("in_counterexample", in_counterexample);
  out.field("shrunk", shrunk);
  out.key("counterexample");
  counterexample.write(out, time_name);
}

void ToldWhy::write_curve(JsonWriter& out, std::string_view time_name) const {
  out.key("curve");
  out.begin_array();
  for (const CurvePoint& point : found_or_nothing(why).curve) {
    out.begin_object();
    out.field("step", point.step);
    out.field(time_name, point.time);
    out.field("continuations", point.continuations);
    out.field("violated", point.violated);
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain
