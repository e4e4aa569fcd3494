#include "sim/explore/exhaustive/path_story.h"

#include "sim/explore/exhaustive/path_walk.h"
#include "sim/run/export/narrator.h"

namespace ordain {
namespace {

Names names_of_model(const LocalSteps& steps) {
  std::vector<NodeKind> kinds;
  for (uint32_t node = 0; node < steps.nodes(); node += kinds.back().count) {
    kinds.push_back(node_kind(steps.table(NodeId(node))));
  }
  return {steps.groups(), std::move(kinds)};
}

// Returns the event that a timed run would record for the step.
TraceEvent trace_event_of(const WalkedStep& walked) {
  TraceEvent event;
  event.node = walked.step.node;
  if (walked.message != nullptr) {
    event.peer = walked.message->from;
    event.payload = walked.message->payload;
  }
  switch (walked.step.kind) {
    case StepKind::start:
    case StepKind::restart:
      event.a = walked.step.kind == StepKind::restart ? 1 : 0;
      break;
    case StepKind::deliver:
    case StepKind::duplicate:
      event.kind = walked.effects == nullptr ? EventKind::drop : EventKind::deliver;
      if (walked.effects == nullptr) event.detail = static_cast<uint8_t>(DropCause::receiver_down);
      event.b = walked.step.kind == StepKind::duplicate ? 1 : 0;
      break;
    case StepKind::drop:
      event.kind = EventKind::drop;
      if (walked.step.outcome == kUnsent)
        event.detail = static_cast<uint8_t>(DropCause::sender_down);
      break;
    case StepKind::timer:
      event.kind = EventKind::timer;
      event.detail = walked.timer.name;
      break;
    case StepKind::disk:
      event.kind = EventKind::durable;
      break;
    case StepKind::crash:
      event.kind = EventKind::crash;
      break;
  }
  return event;
}

}  // namespace

std::vector<StoryLine> tell_path(GlobalModel& model, const ExplorePath& path,
                                 const std::function<std::string(const FactEvent&)>& tell) {
  const Names names = names_of_model(model.graph().steps());
  const Narrator narrator(names, {tell});
  std::vector<StoryLine> out;
  walk(model, path, [&](const WalkedStep& walked) {
    const auto add = [&](const TraceEvent& event, Importance least) {
      if (const std::optional<TimelineEntry> entry = narrator.entry(event, least)) {
        out.push_back({walked.number, event.kind == EventKind::fact, entry->text_with_fields()});
      }
    };
    if (walked.step.kind != StepKind::start) add(trace_event_of(walked), Importance::detail);
    if (walked.effects == nullptr) return;
    for (const LocalEffects::Seen& seen : walked.effects->seen) {
      if (seen.kind != LocalEffects::Seen::Kind::fact) continue;
      TraceEvent event;
      event.kind = EventKind::fact;
      event.node = seen.node;
      event.fact = seen.fact;
      add(event, Importance::notable);
    }
  });
  return out;
}

}  // namespace ordain
