#include "sim/explore/shrink/explain.h"

#include "sim/base/text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/explore/shrink/witnesses.h"
#include "sim/run/export/mermaid.h"

namespace ordain::shrinking {
namespace {

constexpr size_t kStoryLineBytes = 120, kStorySteps = 60;

// Leaves out the state changes, which `replay` prints.
std::vector<std::string> story_lines(const NumberedSteps& steps, const Violation& violation) {
  std::vector<std::string> out;
  const auto add = [&](Time time, const std::string& text) {
    out.push_back(format_seconds(time.ns) + "  " + text);
  };
  for (const NumberedStep& step : steps.steps) {
    if (step.follows_gap) add(step.time, "(earlier steps are omitted)");
    add(step.time, (step.numbered ? std::to_string(step.number) + ". " : "") +
                       shortened(step.headline(), kStoryLineBytes) +
                       (step.late.empty() ? "" : " (" + step.late + ")"));
    for (const StepReport& report : step.reports) {
      add(step.time, report.kind + ": " + shortened(report.text, kStoryLineBytes));
    }
  }
  add(violation.time, violation_sentence(violation));
  return out;
}

}  // namespace

Explanation explain(Search& search, const Registry& registry) {
  return explain(read_scenario(search.best(), "the shrunk run", registry), search.trial().violation,
                 registry);
}

Explanation explain(const Scenario& scenario, const Violation& violation,
                    const Registry& registry) {
  const RunSpec spec = prepare_run(scenario, registry).spec;
  std::vector<TraceEvent> events;
  RecordStepsOptions options = step_options(scenario, registry);
  options.events = &events;
  Explanation out;
  out.steps =
      record_steps(spec, scenario.seed, with_witnesses(spec, scenario.seed, violation), options);
  out.lines =
      story_lines(out.steps.only(most_relevant(out.steps.ratings(), kStorySteps)), violation);
  for (const NumberedStep& step : out.steps.steps) {
    out.deliveries += step.kind == EventKind::deliver ? 1 : 0;
  }
  const Names names(make_cast(spec));
  TextSink sink(out.mermaid);
  const ExportOptions whole;
  const std::unique_ptr<TraceWriter> diagram = mermaid_writer(names, whole);
  for (const TraceEvent& event : events) diagram->take(event);
  diagram->finish({scenario.name, scenario.seed, "", {violation}}, sink);
  return out;
}

}  // namespace ordain::shrinking
