// Picks the few timeline entries that say most about a failure.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "sim/explore/counterexample/late_messages.h"
#include "sim/run/export/narrator.h"

namespace ordain::grader {

struct ExcerptLine {
  uint64_t event = 0;
  std::string text;  // "  1.204s  n1 crashes"
};

class Excerpt {
 public:
  // `names` must outlive the excerpt. In a shrunk run, a late message is probably a cause.
  Excerpt(const Names& names, FactPhrases phrases, bool is_shrunk)
      : narrator_(names, std::move(phrases)), is_shrunk_(is_shrunk) {}

  void take(const TraceEvent& event);
  // Returns at most `most` entries up to `last_event`, the most important first. Entries rank by
  // their kind and by the nodes and numbers that they share with `reason`.
  std::vector<ExcerptLine> ranked(const std::string& reason, uint64_t last_event,
                                  size_t most) const;

 private:
  // Returns the event of the delivery that made a server report the fact `event`, or else `event`.
  uint64_t trigger_of(uint64_t event) const;

  Narrator narrator_;
  bool is_shrunk_;
  LateMessages journeys_;
  std::deque<TimelineEntry> major_, minor_;  // the latest of each
};

}  // namespace ordain::grader
