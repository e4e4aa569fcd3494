// Puts the result of a WhySearch into words.
#include "sim/base/text.h"
#include "sim/core/vector_clock.h"
#include "sim/explore/cause/told_why.h"
#include "sim/explore/cause/why.h"
#include "sim/fault/message_fault.h"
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
    out.cause = "Ordain found no single fault or late message without which the run passes.";
    out.avoidable = curve();
    out.why = std::make_shared<const Why>(why_);
    if (!why_.cause) return out;
    const Candidate& left_out = why_.cause->candidate;
    out.thing = thing(left_out);
    out.passes = !why_.cause->later;
    out.in_counterexample = out.passes && left_out.in_counterexample;
    if (out.passes) {
      out.cause = "This run passes without " + out.thing + ", which may only expose the bug.";
    }
    out.setting = "/overrides/" + sites_.format(left_out.site) + "=" +
                  write_value_inline(sites_.format_value(left_out.site, left_out.value));
    out.event = left_out.event;
    out.step = failed_.step_of(left_out.event);
    out.time = failed_.first_event(out.step).time;
    return out;
  }

 private:
  std::string thing(const Candidate& candidate) const {
    if (candidate.kind == CauseKind::fault) {
      for (const FailedRun::Strike& strike : failed_.strikes) {
        const StrikeId id = strike.fault.id;
        if (id.rule == candidate.site.a && id.strike == candidate.site.b) {
          return fault(strike.fault);
        }
      }
    }
    if (is_buggify(candidate.site)) {
      return "the BUGGIFY point \"" + sites_.format(candidate.site) + "\"";
    }
    const TraceEvent* event = failed_.event(candidate.event);
    const bool drops = candidate.site.aspect == static_cast<uint8_t>(LinkAspect::drop);
    if (candidate.kind == CauseKind::message && drops) return "the late " + message(*event);
    if (candidate.site.stream == Stream::link && event && is_message_event(event->kind)) {
      return link_words(static_cast<LinkAspect>(candidate.site.aspect)) + " the " + message(*event);
    }
    return "the random choice \"" + sites_.format(candidate.site) + "\" (replaced by 0)";
  }

  std::string fault(const StruckFault& fault) const {
    std::vector<std::string> who;
    for (const NodeId node : fault.nodes) who.push_back(names_.node(node));
    if (message_fault(fault.action) != nullptr)
      who = {selection_phrase(fault.action, names_.groups())};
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

ToldWhy tell(const WhySearch& search, const RunSpec& spec) { return Speaker(search, spec).tell(); }

}  // namespace ordain
