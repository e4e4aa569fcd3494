#include "sim/story/awaited_events.h"

#include <utility>

namespace ordain {

void AwaitedEvents::OfType::remember(const Sighting& seen) {
  constexpr ptrdiff_t kLeastKept = 1000;
  if (std::ssize(recent) == 2 * kLeastKept) recent.erase(recent.begin(), recent.end() - kLeastKept);
  recent.push_back(seen);
}

void AwaitedEvents::add(const StoryEntry& entry, bool is_open) {
  const uint32_t index = size();
  entries_.push_back({kNoType, index});
  const std::shared_ptr<const StoryPattern>& pattern = entry.pattern.example;
  if (!pattern || entry.has_state()) return;
  size_t type = 0;
  while (type < types_.size() && !types_[type].example->has_type_of(*pattern)) ++type;
  if (type == types_.size()) types_.push_back({pattern});
  entries_.back().type = type;
  const bool is_expect = entry.kind == StoryEntry::Kind::expect;
  (is_expect ? types_[type].expects : types_[type].nevers).push_back(index);
  if (is_expect && entry.pattern.refs.empty() && entry.follows) {
    const std::string text = entry.text + pattern->normal_form + entry.window.since;
    entries_.back().previous_copy =
        std::exchange(by_text_.emplace(text, index).first->second, index);
  }
  if (entry.window.from == CountingWindow::From::time) {
    by_time_.emplace(entry.window.time, index);
  } else if (is_open) {
    open(index);
  } else {
    entries_.at(entry.window.entry).opens.push_back(index);
  }
}

void AwaitedEvents::reach(uint32_t index) {
  open(index);
  for (const uint32_t other : std::exchange(entries_[index].opens, {})) open(other);
}

void AwaitedEvents::reach(Time now) {
  while (!by_time_.empty() && by_time_.begin()->first <= now)
    open(by_time_.extract(by_time_.begin()).mapped());
}

void AwaitedEvents::open(uint32_t index) {
  if (entries_[index].type != kNoType) types_[entries_[index].type].open.insert(index);
}

}  // namespace ordain
