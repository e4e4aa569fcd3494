// Turns trace events into timeline entries. Every front end (run, live, shrink, explore, --why and
// the explorer) takes its sentences from here, and only filters and formats them.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/check/property.h"
#include "sim/core/trace.h"
#include "sim/run/export/names.h"
#include "sim/run/export/repeated_facts.h"

namespace ordain {

enum class Importance : uint8_t {
  detail,   // messages, timers, disk writes, invocations, and facts without a sentence
  routine,  // completed operations, which timelines count
  notable,  // facts with a sentence, log lines, and the messages that programs receive
  major,    // faults, recoveries, phases, and the protocol's milestones
};

enum class TimelinePhase : uint8_t { safety, liveness };

inline constexpr std::string_view kLivenessStopTopic = "liveness stop";

struct TimelineEntry {
  Time time;
  uint64_t event = 0;  // the number of the trace event
  NodeId node;         // invalid for an event of the whole cluster
  EventKind kind = EventKind::start;
  Importance importance = Importance::detail;
  TimelinePhase phase = TimelinePhase::safety;
  // Entries with the same topic may be summarised together. It is the name of a fact, of an
  // operation's function, of a delivered message or of a kind of fault; it is empty for an entry
  // that must stand alone. It lives as long as the entry.
  std::string_view topic;
  std::string text;                   // a sentence: "n2 receives RequestVote from n1"
  std::string fields;                 // of a message, abbreviated: "term=1 last_log_index=0"
  std::string explanation;            // of a fact, if the protocol has one
  Payload message;                    // the whole message, for front ends that print it as JSON
  OpPhase outcome = OpPhase::invoke;  // of an operation
  bool sent = true;                   // false if the operation failed before it was sent
  std::function<std::string()> deferred_fields{};  // if set, it replaces `fields`

  // Returns the sentence, followed by at most `limit` bytes of the fields.
  std::string text_with_fields(size_t limit = 160) const;
};

// The protocols' part of the narration. Each member may be null.
struct FactPhrases {
  using Phrase = std::function<std::string(const FactEvent&)>;
  Phrase predicate;  // the sentence after the node's name; "" makes the fact a detail
  Phrase explanation = nullptr;
  std::function<bool(const FactEvent&)> is_milestone = nullptr;
  bool shows_messages = false;  // the servers are programs, which report no facts
  bool hides_packets = false;   // the messages are packets, which are details even then
  // Formats the messages between servers only on demand. The entries then refer to the names.
  bool defers_fields = false;
};

class Narrator {
 public:
  // `names` must outlive the narrator.
  explicit Narrator(const Names& names, FactPhrases phrases = {})
      : names_(names), phrases_(std::move(phrases)) {}

  // Returns the event's entry, or nothing if it is less important than `least`. Requires the events
  // in their order, because it tracks the phase and omits repeated results.
  std::optional<TimelineEntry> take(const TraceEvent& event, Importance least = Importance::detail);
  // The same for events in any order. The phase is right for events up to the last one taken.
  std::optional<TimelineEntry> entry(const TraceEvent& event,
                                     Importance least = Importance::detail) const;

 private:
  void describe_fact(const TraceEvent& event, TimelineEntry& entry) const;

  const Names& names_;
  FactPhrases phrases_;
  uint64_t liveness_from_ = ~uint64_t{0};  // an event number
  RepeatedFacts repeats_;
};

// Returns the words after the node's name for a fact that timelines omit: its display_summary(), or
// else its declared sentence. Returns "" if it has neither, as only a user's fact may.
std::string detail_predicate(const TraceEvent& event, const Names& names);

// Returns the fact's declared sentence with its values. `peers` replaces the peer, unless empty.
std::string declared_predicate(const Fact& fact, const GroupNames& names,
                               const std::string& peers = "");

// Returns whether `next`, the event after a timer event, is an effect of that timer's handler.
bool is_effect_of_timer(const TraceEvent& timer, const TraceEvent& next);

// Returns "election_safety is violated: REASON".
std::string violation_sentence(const Violation& violation);

// Returns whether events of this kind end a fault: a restart, a resumption, a heal or a release.
bool is_recovery(EventKind kind);

}  // namespace ordain
