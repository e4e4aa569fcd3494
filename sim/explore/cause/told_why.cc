#include "sim/explore/cause/told_why.h"

#include "sim/base/text.h"
#include "sim/core/vector_clock.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/site_name.h"

namespace ordain {
namespace {

// What went wrong with a message, or might have gone quicker.
std::string link_words(LinkAspect aspect) {
  switch (aspect) {
    case LinkAspect::drop:
      return "the loss of";
    case LinkAspect::duplicate:
      return "the duplication of";
    case LinkAspect::corrupt:
      return "the corruption of";
    case LinkAspect::burst:
      return "the burst of loss around";
    case LinkAspect::duplicate_delay:
      return "the extra delay of the duplicate of";
    case LinkAspect::delay:
      return "the extra delay of";
  }
  return "";
}

class Speaker {
 public:
  Speaker(const WhySearch& search, const RunSpec& spec)
      : failed_(search.failed()),
        why_(search.found()),
        names_(make_cast(spec)),
        sites_(make_cast(spec)) {}

  ToldWhy tell() const {
    ToldWhy out;
    out.cause = cause();
    out.avoidable = curve();
    out.why = why_;
    if (!why_.cause) return out;
    const Candidate& left_out = why_.cause->candidate;
    out.thing = thing(left_out);
    out.passes = !why_.cause->later;
    out.setting = "/overrides/" + sites_.format(left_out.site) + "=" +
                  write_value_inline(sites_.format_value(left_out.site, left_out.value));
    out.event = left_out.event;
    out.step = failed_.step_of(left_out.event);
    out.time = failed_.first_event(out.step).time;
    return out;
  }

 private:
  std::string cause() const {
    const std::string tried = why_.tried == 0 ? "" : " (" + std::to_string(why_.tried) + " tried)";
    std::string nothing =
        "Removing a single message, fault or random choice does not prevent the failure" + tried +
        ".";
    if (!why_.cause) return nothing;
    const std::string without = "Without " + thing(why_.cause->candidate);
    if (!why_.cause->later) return without + ", the run passes.";
    return nothing + " " + without + ", the run fails later, at " +
           format_seconds(why_.cause->later->time.ns) + ".";
  }

  std::string thing(const Candidate& candidate) const {
    if (candidate.kind == CauseKind::fault) {
      for (const FailedRun::Strike& strike : failed_.strikes) {
        const StrikeId id = strike.fault.id;
        if (id.rule == candidate.site.a && id.strike == candidate.site.b) {
          return fault(strike.fault);
        }
      }
    }
    const TraceEvent* event = failed_.event(candidate.event);
    if (candidate.kind == CauseKind::message) return "the " + message(*event);
    if (candidate.kind == CauseKind::timer) {
      return names_.node(event->node) + "'s " + names_.timer(event->node, event->detail) +
             " timer at " + format_seconds(event->time.ns);
    }
    if (candidate.site.stream == Stream::link && event && is_message_event(event->kind)) {
      return link_words(static_cast<LinkAspect>(candidate.site.aspect)) + " the " + message(*event);
    }
    return "the random choice \"" + sites_.format(candidate.site) + "\" (replaced by 0)";
  }

  std::string fault(const StruckFault& fault) const {
    std::vector<std::string> who;
    for (const NodeId node : fault.nodes) who.push_back(names_.node(node));
    return std::string(fault.action.text().noun) + join(who, ", ") +
           (fault.name.empty() ? "" : " \"" + fault.name + "\"") + " at " +
           format_seconds(fault.time.ns);
  }

  std::string message(const TraceEvent& event) const {
    const MessageId id = message_of(event);
    return std::string(event.payload.name()) + " from " + names_.node(id.from) + " to " +
           names_.node(id.to) + " at " + format_seconds(event.time.ns);
  }

  std::string curve() const {
    if (why_.curve.empty()) return "";
    const std::string runs = std::to_string(why_.curve.front().continuations);
    const std::string other_seeds = "with other seeds (" + runs + " of " + runs + ").";
    if (why_.unavoidable == 0) return "The scenario also fails " + other_seeds;
    const TraceEvent& event = failed_.first_event(why_.unavoidable);
    const std::string step = format_seconds(event.time.ns) + ", when " +
                             (event.kind == EventKind::phase ? "the liveness phase begins"
                                                             : event_sentence(event, names_)) +
                             ".";
    if (why_.unavoidable >= failed_.last_step) {
      return "The failure is avoidable until the last step, at " + step;
    }
    return "The failure becomes unavoidable at " + step + " From there, the run also fails " +
           other_seeds;
  }

  const FailedRun& failed_;
  const Why& why_;
  Names names_;
  SiteNames sites_;
};

}  // namespace

void ToldWhy::write(JsonWriter& out, std::string_view time_name) const {
  out.field("text", cause);
  out.field("avoidable", avoidable);
  out.field("passes", passes);
  if (why.cause) {
    out.field("without", thing);
    out.field("setting", setting);
    out.field("event", event);
    out.field("step", step);
    out.field(time_name, time);
  }
  out.field("unavoidable_step", why.unavoidable);
  write_curve(out, time_name);
  out.field("tried", why.tried);
  out.field("runs", why.runs);
}

void ToldWhy::write_curve(JsonWriter& out, std::string_view time_name) const {
  out.key("curve");
  out.begin_array();
  for (const CurvePoint& point : why.curve) {
    out.begin_object();
    out.field("step", point.step);
    out.field(time_name, point.time);
    out.field("continuations", point.continuations);
    out.field("violated", point.violated);
    out.end_object();
  }
  out.end_array();
}

ToldWhy tell(const WhySearch& search, const RunSpec& spec) { return Speaker(search, spec).tell(); }

}  // namespace ordain
