// Shortens a timeline: operations are counted, and frequent entries are replaced by their count and
// the last one.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/run/export/narrator.h"

namespace ordain {

// The routine entries between two rows of a timeline.
class RoutineSummary {
 public:
  void add(const TimelineEntry& entry);
  void merge(const RoutineSummary& later);
  // Returns "92 operations ok", "n5 commits entry 101 (last of 98 similar)", and so on.
  std::vector<std::string> parts() const;

 private:
  struct Repeats {
    uint64_t times = 0;
    TimelineEntry last;
  };
  uint64_t ok_ = 0, unsent_ = 0, indeterminate_ = 0;
  std::map<std::string_view, uint64_t> failed_;  // by function
  std::map<std::string, Repeats> repeats_;       // by topic
};

struct TimelineRow {
  enum class Kind : uint8_t { entry, summary, gap };
  Kind kind = Kind::summary;
  TimelineEntry entry;
  uint64_t ordinal = 0;  // of the entry within its topic, from 1
  RoutineSummary summary;
  uint64_t omitted = 0;  // the number of rows that a gap replaces
};

// Collects the entries of a run of any length in bounded memory, and chooses at the end which
// topics to summarise: the most frequent facts first, and frequent faults only if the timeline is
// still too long. The first few entries of each topic stay, and so do the last few faults.
class TimelineCondenser {
 public:
  void add(TimelineEntry entry);  // requires at least Importance::routine
  std::vector<TimelineRow> rows() const;

 private:
  using Topic = std::pair<bool, std::string>;  // true for a fact, a message or a log line
  std::vector<TimelineRow> summarise(const std::set<Topic>& topics) const;
  std::vector<TimelineRow> summarise_frequent_topics() const;
  TimelineRow& append_row();

  std::deque<TimelineRow> rows_;       // the first few hundred
  std::deque<TimelineRow> last_rows_;  // as many, once `rows_` is full
  uint64_t omitted_ = 0;
  std::map<Topic, uint64_t> counts_;
};

}  // namespace ordain
