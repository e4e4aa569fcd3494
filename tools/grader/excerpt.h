// Picks the few timeline entries that say most about a failure.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "sim/run/export/narrator.h"

namespace ordain::grader {

struct ExcerptLine {
  uint64_t event = 0;
  std::string text;  // "  1.204s  n1 crashes"
};

class Excerpt {
 public:
  // `names` must outlive the excerpt.
  Excerpt(const Names& names, FactPhrases phrases) : narrator_(names, std::move(phrases)) {}

  void take(const TraceEvent& event);
  // Returns at most `most` entries up to `last_event`, the most important first. Entries rank by
  // their kind and by the nodes and numbers that they share with `reason`.
  std::vector<ExcerptLine> ranked(const std::string& reason, uint64_t last_event,
                                  size_t most) const;

 private:
  Narrator narrator_;
  std::deque<TimelineEntry> major_, minor_;  // the latest of each
};

}  // namespace ordain::grader
