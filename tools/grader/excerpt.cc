#include "tools/grader/excerpt.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "tools/grader/finding.h"

namespace ordain::grader {
namespace {

constexpr size_t kKeptEntries = 5000;
constexpr int kMostSharedTerms = 4, kSharedTermWeight = 3, kRepeatPenalty = 3;
constexpr int kLateWeight = 4, kShrunkCauseWeight = 16, kTriggerWeight = 50;
constexpr std::string_view kLateTopic = "a late message";

// Returns the words that contain a digit, such as "n1" and "7", and also "term 7".
std::set<std::string> numbered_terms(const std::string& text) {
  std::set<std::string> out;
  std::string previous, word;
  for (const char c : text + " ") {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_') {
      word += c;
    } else if (!word.empty()) {
      if (word.find_first_of("0123456789") != std::string::npos) out.insert(word);
      if (std::isdigit(static_cast<unsigned char>(word[0])) != 0) out.insert(previous + " " + word);
      previous = std::exchange(word, "");
    }
  }
  return out;
}

// Leaves out the hashes among an entry's fields, which tell a reader nothing.
std::string readable_text(const TimelineEntry& entry) {
  std::string text = entry.text_with_fields();
  for (size_t at = 0; (at = text.find("_hash=")) != std::string::npos;) {
    const size_t space = text.rfind(' ', at);
    const size_t begin = space == std::string::npos ? 0 : space;
    text.erase(begin, text.find(' ', at) - begin);
  }
  return text;
}

void mark_as_late(TimelineEntry& entry) {
  constexpr std::string_view kVerb = " receives ";
  entry.topic = kLateTopic;
  const size_t verb = entry.text.find(kVerb);
  if (verb != std::string::npos && entry.text.find(" a duplicate ") == std::string::npos) {
    entry.text.insert(verb + kVerb.size(), "late ");
  }
}

int weight_of_kind(const TimelineEntry& entry) {
  switch (entry.kind) {
    case EventKind::fact:
      return entry.importance == Importance::major ? 7 : 3;
    case EventKind::operation:
    case EventKind::drop:
    case EventKind::duplicate:
      return 4;
    case EventKind::phase:
      return 8;
    case EventKind::deliver:
    case EventKind::log:
      return -3;
    default:
      return is_recovery(entry.kind) ? 8 : 11;
  }
}

}  // namespace

void Excerpt::take(const TraceEvent& event) {
  // The narrator treats votes, appended entries and lost messages as details, but a violation is
  // often about them.
  const bool may_matter =
      event.kind == EventKind::drop || event.kind == EventKind::duplicate ||
      (event.kind == EventKind::fact && is_reported_fact(event.fact.type->name));
  std::optional<TimelineEntry> entry =
      narrator_.take(event, may_matter ? Importance::detail : Importance::routine);
  const MessageJourney journey = journeys_.take(event, event.number);
  if (!entry) return;
  if (event.kind == EventKind::deliver && journey.is_late()) mark_as_late(*entry);
  std::deque<TimelineEntry>& kept = entry->importance == Importance::major ? major_ : minor_;
  if (kept.size() == kKeptEntries) kept.pop_front();
  kept.push_back(std::move(*entry));
}

uint64_t Excerpt::trigger_of(uint64_t event) const {
  const TimelineEntry* fact = nullptr;
  for (const std::deque<TimelineEntry>* kept : {&major_, &minor_}) {
    for (const TimelineEntry& entry : *kept) {
      if (entry.event == event && entry.kind == EventKind::fact) fact = &entry;
    }
  }
  if (fact == nullptr) return event;
  const auto found = std::find_if(minor_.rbegin(), minor_.rend(), [&](const TimelineEntry& entry) {
    return entry.kind == EventKind::deliver && entry.event < event && entry.node == fact->node &&
           entry.time == fact->time;
  });
  return found == minor_.rend() ? event : found->event;
}

std::vector<ExcerptLine> Excerpt::ranked(const std::string& reason, uint64_t last_event,
                                         size_t most) const {
  const std::set<std::string> wanted = numbered_terms(reason.substr(0, reason.find('\n')));
  const uint64_t trigger = trigger_of(last_event);
  std::vector<std::pair<const TimelineEntry*, int>> weighted;
  for (const std::deque<TimelineEntry>* kept : {&major_, &minor_}) {
    for (const TimelineEntry& entry : *kept) {
      if (entry.event > last_event) break;
      int shared = 0;
      for (const std::string& term : numbered_terms(entry.text_with_fields())) {
        shared += wanted.contains(term) ? 1 : 0;
      }
      const bool is_detail =
          entry.kind == EventKind::fact && entry.importance == Importance::detail;
      if (is_detail && shared == 0 && entry.event != last_event) continue;
      int weight = weight_of_kind(entry) + kSharedTermWeight * std::min(shared, kMostSharedTerms);
      if (entry.topic == kLateTopic) weight += is_shrunk_ ? kShrunkCauseWeight : kLateWeight;
      if (entry.kind == EventKind::crash && is_shrunk_) weight += kShrunkCauseWeight;
      if (entry.event == trigger) weight += kTriggerWeight;
      weighted.emplace_back(&entry, entry.event == last_event ? weight + 100 : weight);
    }
  }
  std::vector<ExcerptLine> out;
  std::map<std::pair<EventKind, std::string_view>, int> repeats;
  const auto repeats_of = [&](const TimelineEntry& entry) -> int& {
    return repeats[{entry.kind, entry.kind == EventKind::fact ? entry.topic : ""}];
  };
  const auto rank = [&](const std::pair<const TimelineEntry*, int>& each) {
    return std::pair(each.second - kRepeatPenalty * repeats_of(*each.first), each.first->event);
  };
  while (out.size() < most && !weighted.empty()) {
    const auto best = std::max_element(weighted.begin(), weighted.end(),
                                       [&](auto& a, auto& b) { return rank(a) < rank(b); });
    const TimelineEntry& entry = *best->first;
    out.push_back({entry.event, format_seconds(entry.time.ns, 8) + "  " + readable_text(entry)});
    ++repeats_of(entry);
    weighted.erase(best);
  }
  return out;
}

}  // namespace ordain::grader
