#include "sim/explore/record/event_ranks.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>

#include "sim/base/strings.h"

namespace ordain {
namespace {

constexpr uint32_t kLastRank = 40;
// Other servers notice an outage between these times after its beginning and after its end.
constexpr Duration kEarliestReaction = milliseconds(20), kLatestReaction = milliseconds(300);
// The fact that a node reports at its restart may wait so long for a write.
constexpr Duration kLongestRecovery = seconds(1);
constexpr int kMostRoutineFacts = 3;  // of one form

// The changes that each ranked event makes to the points of the others.
constexpr int kSameTopicPoints = -16, kFurtherElectionPoints = -5, kSameSubjectPoints = 14,
              kFurtherFaultPoints = -3;
// For the distance from all ranked events, if it were the whole run.
constexpr int kDistancePoints = 40;

bool have_one_subject(const RatedEvent& a, const RatedEvent& b) {
  if (a.fact.type == nullptr || b.fact.type == nullptr) return false;
  const std::optional<FactSubject> subject = a.fact.subject();
  return subject && subject == b.fact.subject();
}

// Returns the item that shows the fault with this event number, or null if it was not kept.
RatedEvent* fault_at(uint64_t event, std::vector<RatedEvent>& all) {
  const auto found = std::partition_point(
      all.begin(), all.end(), [&](const RatedEvent& item) { return item.event.at.event < event; });
  if (found == all.end() || found->event.at.event != event) return nullptr;
  return found->merged_into ? fault_at(*found->merged_into, all) : &*found;
}

// Returns the crash from which the fact's node is recovering, or else the longest recent outage of
// its peer, or null.
RatedEvent* fault_behind(const RatedEvent& effect, const RunRecord& record,
                         std::vector<RatedEvent>& all) {
  const KeyEvent& event = effect.event;
  if (event.kind != EventKind::fact) return nullptr;
  const FaultSpan *own = nullptr, *cause = nullptr;
  const Duration recovery = effect.follows_start ? kLongestRecovery : Duration{};
  Duration longest;
  for (const FaultSpan& fault : record.faults) {
    if (fault.from.event > event.at.event) break;
    if (fault.kind == FaultSpan::crash && fault.node == event.node &&
        fault.to.time <= event.at.time && event.at.time - fault.to.time <= recovery)
      own = &fault;
    if (!effect.peer.valid() || event.at.time < fault.from.time + kEarliestReaction ||
        event.at.time > fault.to.time + kLatestReaction)
      continue;
    const bool stops = (fault.kind == FaultSpan::crash || fault.kind == FaultSpan::pause) &&
                       fault.node == effect.peer;
    const bool separates =
        is_listed(effect.peer, fault.isolated) != is_listed(event.node, fault.isolated);
    const Duration length = std::min(fault.to.time, event.at.time) - fault.from.time;
    if ((stops || separates) && length >= longest)
      std::tie(cause, longest) = std::pair(&fault, length);
  }
  if (own != nullptr) cause = own;
  if (cause == nullptr || cause->is_liveness_stop) return nullptr;
  return fault_at(cause->from.event, all);
}

// Returns the node's next fact about an aside's subject, such as the end of its doubt, or null.
RatedEvent* sequel_of(size_t index, std::vector<RatedEvent>& all) {
  const RatedEvent& aside = all[index];
  for (size_t i = index + 1; aside.is_aside && i < all.size(); ++i) {
    if (all[i].event.node == aside.event.node && have_one_subject(all[i], aside) &&
        all[i].fact.type != aside.fact.type && all[i].points > 0)
      return &all[i];
  }
  return nullptr;
}

// Appends the unranked faults that explain the event, and then the event itself.
void add_with_causes(RatedEvent& item, const RunRecord& record, std::vector<RatedEvent>& all,
                     std::vector<RatedEvent*>& out) {
  RatedEvent* crash = item.after_crash ? fault_at(*item.after_crash, all) : nullptr;
  SIM_ASSERT(crash != nullptr || !item.after_crash);
  for (RatedEvent* one : {crash, fault_behind(item, record, all), &item}) {
    if (one == nullptr || one->event.rank != KeyEvent::kUnranked) continue;
    if (std::find(out.begin(), out.end(), one) == out.end()) out.push_back(one);
  }
}

}  // namespace

int share_of_points(int points, int64_t part, const RunRecord& record) {
  return static_cast<int>(part / (record.end.time.ns / points + 1));
}

void rank_events(const RunRecord& record, std::vector<RatedEvent>& all) {
  std::map<uint64_t, int> routine;  // the ranked facts, by form
  std::vector<int> changes(all.size()), distances(all.size(), kDistancePoints);
  std::vector<bool> is_related(all.size());
  const auto choose = [&](RatedEvent& chosen, uint32_t place) {
    chosen.event.rank = place;
    const bool is_routine =
        chosen.event.kind == EventKind::fact && !chosen.event.is_major && !chosen.is_election;
    const bool is_last = is_routine && place > 0 && ++routine[chosen.form] == kMostRoutineFacts;
    for (size_t i = 0; i < all.size(); ++i) {
      RatedEvent& other = all[i];
      if (is_last && other.form == chosen.form) other.points = 0;
      const int64_t apart = std::abs((other.event.at.time - chosen.event.at.time).ns);
      distances[i] = std::min(distances[i], share_of_points(kDistancePoints, apart, record));
      const bool is_fact = other.event.kind == EventKind::fact;
      if (!is_fact && chosen.event.kind != EventKind::fact) changes[i] += kFurtherFaultPoints;
      if (other.event.kind != chosen.event.kind) continue;
      if (other.event.topic == chosen.event.topic) {
        changes[i] += other.is_election ? kFurtherElectionPoints : kSameTopicPoints;
      } else if (!is_related[i] && have_one_subject(other, chosen)) {
        is_related[i] = true;
        changes[i] += kSameSubjectPoints;
      }
    }
  };
  std::vector<RatedEvent*> next;
  for (RatedEvent& item : all) {
    if (item.points >= kPinnedPoints) add_with_causes(item, record, all, next);
  }
  for (RatedEvent* pinned : next) choose(*pinned, 0);
  const auto total = [&](size_t i) { return all[i].points + changes[i] + distances[i]; };
  for (uint32_t place = 1; place <= kLastRank;) {
    size_t best = all.size();
    for (size_t i = 0; i < all.size(); ++i) {
      if (all[i].points == 0 || all[i].event.rank != KeyEvent::kUnranked) continue;
      if (best == all.size() || total(i) > total(best)) best = i;
    }
    if (best == all.size()) return;
    next.clear();
    if (RatedEvent* sequel = sequel_of(best, all)) add_with_causes(*sequel, record, all, next);
    add_with_causes(all[best], record, all, next);
    for (RatedEvent* chosen : next) choose(*chosen, place++);
  }
}

}  // namespace ordain
