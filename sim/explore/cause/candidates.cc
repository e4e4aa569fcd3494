#include "sim/explore/cause/candidates.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "sim/core/vector_clock.h"
#include "sim/explore/counterexample/late_messages.h"

namespace ordain {
namespace {

constexpr size_t kMostOfAKind = 64;

template <class Aspect>
Site site(Stream stream, Aspect aspect, uint32_t a, uint32_t b, uint64_t ordinal) {
  return {stream, static_cast<uint8_t>(aspect), a, b, ordinal};
}

class Collector {
 public:
  Collector(const FailedRun& failed, uint32_t turn, Groups groups)
      : failed_(failed),
        turn_(turn),
        groups_(std::move(groups)),
        past_(causal_past(failed.events)) {}

  std::vector<Candidate> collect() {
    for (const FailedRun::Strike& strike : failed_.strikes) {
      const StrikeId id = strike.fault.id;
      add(CauseKind::fault, site(Stream::fault, FaultAspect::skip, id.rule, id.strike, 0), 1,
          strike.step, strike.event);
    }
    for (size_t i = 0; i < failed_.events.size(); ++i) message(i);
    for (size_t i = 0; i < failed_.choices.size(); ++i) choice(i);
    std::stable_sort(out_.begin(), out_.end(),
                     [&](const Candidate& a, const Candidate& b) { return rank(a) < rank(b); });
    std::map<CauseKind, size_t> taken;
    std::erase_if(out_, [&](const Candidate& one) { return ++taken[one.kind] > kMostOfAKind; });
    return std::move(out_);
  }

 private:
  // Up to the turn and from there backwards, then onwards.
  std::tuple<bool, CauseKind, uint64_t> rank(const Candidate& candidate) const {
    const bool later = failed_.step_of(candidate.event) > turn_;
    return {later, candidate.kind, later ? candidate.event : ~candidate.event};
  }

  void add(CauseKind kind, Site site, uint64_t value, uint32_t made, uint64_t event) {
    if (made > failed_.last_step) return;
    const TraceEvent* about = failed_.event(event);
    const bool in_past =
        about != nullptr && past_[static_cast<size_t>(about - failed_.events.data())];
    out_.push_back({kind, site, value, made, event, in_past});
  }

  void message(size_t i) {
    const TraceEvent& event = failed_.events[i];
    if (event.kind == EventKind::send) sent_[message_of(event)] = i;
    const MessageJourney journey = journeys_.take(event, failed_.event_steps[i]);
    if (!journey.is_late() || !past_[i]) return;
    const MessageId id = message_of(event);
    const auto sent = sent_.find(id);
    if (sent == sent_.end()) return;
    const bool copy = journey.delivered_in > 0;  // a drop would remove the first one too
    // A client could as well have sent its request later.
    if (!copy && !journey.overtaken && !groups_.is_server(id.from)) return;
    const LinkAspect aspect = copy ? LinkAspect::duplicate : LinkAspect::drop;
    add(CauseKind::message, site(Stream::link, aspect, id.from.value, id.to.value, id.n),
        copy ? 0 : 1, failed_.event_steps[sent->second], event.number);
  }

  // A draw that was not benign. Faults are candidates as a whole.
  void choice(size_t i) {
    const ChoiceRecord& choice = failed_.choices[i];
    const Site& site = choice.site;
    if (choice.value == 0 || site.stream == Stream::fault) return;
    const bool link = site.stream == Stream::link;
    const bool delay = site.aspect == static_cast<uint8_t>(LinkAspect::delay) ||
                       site.aspect == static_cast<uint8_t>(LinkAspect::duplicate_delay);
    const bool latency = site.aspect == static_cast<uint8_t>(DiskAspect::latency);
    const bool loss = (link && !delay) || (site.stream == Stream::disk && !latency);
    if (!loss && !is_buggify(site)) return;
    const uint32_t step = failed_.choice_steps[i];
    const auto sent =
        link ? sent_.find({NodeId(site.a), NodeId(site.b), site.ordinal}) : sent_.end();
    add(CauseKind::loss, site, 0, step,
        sent == sent_.end() ? failed_.first_event(step).number
                            : failed_.events[sent->second].number);
  }

  const FailedRun& failed_;
  uint32_t turn_;
  Groups groups_;
  LateMessages journeys_;
  std::vector<bool> past_;
  std::map<MessageId, size_t> sent_;  // places of events
  std::vector<Candidate> out_;
};

}  // namespace

std::vector<Candidate> candidates(const FailedRun& failed, uint32_t turn, Timeline& timeline) {
  return Collector(failed, turn, timeline.at(0).world().groups()).collect();
}

}  // namespace ordain
