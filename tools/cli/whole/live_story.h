// The story of a run for real, told while it happens: what is worth noticing at once, and each
// second a line that sums up the rest. A kind of fact that comes too often to be read is summed up,
// too, after its first few.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"
#include "tools/cli/story.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

class LiveStory {
 public:
  using Write = std::function<void(const std::string& lines)>;
  LiveStory(const Names& names, Story::Tell tell, Palette palette, Write write);

  void take(const TraceEvent& event);
  void finish() { sum_up(); }

 private:
  struct Rate {
    uint64_t now = 0;     // facts in this second
    uint64_t before = 0;  // in the last one
  };
  bool is_too_frequent(const TimelineEntry& entry);
  void sum_up();

  Narrator narrator_;
  Palette palette_;
  Write write_;
  std::map<std::string_view, Rate> rates_;  // by the fact's name
  RoutineSummary summary_;
  Time second_;  // when the present one began
};

}  // namespace ordain::cli
