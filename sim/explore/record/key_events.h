// Collects the events that have a sentence, in bounded memory, and ranks them for summaries.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/record/run_record.h"
#include "sim/run/export/narrator.h"
#include "sim/scenario/scenario.h"

namespace ordain {

KeyEvent key_event_of(TimelineEntry entry, uint32_t step);

// A key event with the values by which it is ranked.
struct RatedEvent {
  KeyEvent event;
  int points = 0;
  bool is_election = false;
  bool is_aside = false;       // a milestone that is not one of the protocol's key facts
  bool follows_start = false;  // the first fact that its node has reported since it started
  Fact fact{};                 // without a type for any other event
  uint16_t group = 0;          // of a fact
  NodeId peer{};               // a fact's peer in the world, or the leader before an election
  // Hashes of a fact's type and of some of its fields.
  uint64_t form = 0;             // the enumerators of its statement: "decides to abort"
  uint64_t statement = 0;        // its subject and the fields of its declared sentence, or else all
  uint64_t apart_from_peer = 0;  // the statement without the peer
  // The number of the crash that made the node forget its progress on this subject.
  std::optional<uint64_t> after_crash{};
  std::optional<uint64_t> merged_into{};  // the number of the crash that stands for this one
};

class KeyEvents {
 public:
  // `registry` and `names` must outlive this object.
  KeyEvents(const Registry& registry, const Scenario& scenario, const Names& names);

  // Returns the event with its sentence, until the next call, or null if it has none.
  const KeyEvent* take(const TraceEvent& event, uint32_t step);
  std::vector<KeyEvent> unranked() const;
  std::vector<KeyEvent> ranked(const RunRecord& record) const;  // uses its roles and faults

 private:
  using Item = RatedEvent;
  struct Topic {
    std::deque<Item> first, latest;
    uint64_t count = 0;
  };

  int points_of(const TraceEvent& event, const KeyEvent& described) const;
  std::vector<Item> items() const;
  void pin_outcome(std::vector<Item>& all) const;
  static void rate_faults(const RunRecord& record, std::vector<Item>& all);
  void merge_crashes(std::vector<Item>& all) const;

  const Names& names_;
  Narrator narrator_;
  std::vector<const Protocol*> protocols_;  // by group
  std::set<NodeId> started_;                // and have reported no fact since
  std::map<std::pair<EventKind, std::string>, Topic> topics_;
};

}  // namespace ordain
