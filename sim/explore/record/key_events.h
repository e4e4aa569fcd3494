// Collects the events that have a sentence, in bounded memory, and rates them for summaries.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/record/event_ranks.h"
#include "sim/explore/record/run_record.h"
#include "sim/run/export/narrator.h"
#include "sim/scenario/scenario.h"

namespace ordain {

KeyEvent key_event_of(TimelineEntry entry, uint32_t step);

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
  // The step of each node's first fact since its start; none until then.
  std::map<NodeId, std::optional<uint32_t>> first_reports_;
  std::map<std::pair<EventKind, std::string>, Topic> topics_;
};

}  // namespace ordain
