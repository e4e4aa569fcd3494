#include "tools/cli/whole/live_story.h"

#include <algorithm>
#include <utility>

namespace ordain::cli {

LiveStory::LiveStory(const Names& names, Story::Tell tell, Palette palette, Write write)
    : narrator_(names, {std::move(tell)}), palette_(palette), write_(std::move(write)) {}

void LiveStory::take(const TraceEvent& event) {
  if (event.time - second_ >= seconds(1)) {
    sum_up();
    second_ = event.time;
  }
  const std::optional<TimelineEntry> entry = narrator_.take(event, Importance::routine);
  if (!entry) return;
  if (entry->importance == Importance::routine || is_too_frequent(*entry)) {
    summary_.add(*entry);
  } else {
    write_(entry_lines(*entry, palette_));
  }
}

bool LiveStory::is_too_frequent(const TimelineEntry& entry) {
  constexpr uint64_t kReadableEachSecond = 3;
  if (entry.kind != EventKind::fact) return false;
  Rate& rate = rates_[entry.topic];
  return std::max(++rate.now, rate.before) > kReadableEachSecond;
}

void LiveStory::sum_up() {
  const std::string lines = summary_lines(std::exchange(summary_, {}), palette_);
  if (!lines.empty()) write_(lines);
  for (auto& [name, rate] : rates_) rate = {0, rate.now};
}

}  // namespace ordain::cli
