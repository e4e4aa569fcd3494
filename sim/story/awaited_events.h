// Finds the entries that may count an event, so that its cost does not grow with a story's length.
#pragma once

#include <map>
#include <set>

#include "sim/story/story.h"

namespace ordain {

class AwaitedEvents {
 public:
  // The `expect` and `never` entries for one type of fact or message.
  struct OfType {
    std::shared_ptr<const StoryPattern> example{};
    std::vector<uint32_t> expects{}, nevers{};
    std::set<uint32_t> open{};       // their windows may have begun
    std::vector<Sighting> recent{};  // for the report of an unmet `expect`

    void remember(const Sighting& seen);
  };

  // Entries are added in their order. `is_open` says that the window's entry has already begun.
  void add(const StoryEntry& entry, bool is_open);
  uint32_t size() const { return static_cast<uint32_t>(entries_.size()); }

  // Opens the entry, and those whose windows depend on it.
  void reach(uint32_t index);
  void reach(Time now);

  std::vector<OfType>& types() { return types_; }
  // These two require an entry that awaits an event.
  const OfType& type_of(uint32_t index) const { return types_.at(entries_[index].type); }
  // Returns the nearest `expect` above it that is written the same, or else the entry itself.
  uint32_t previous_copy(uint32_t index) const { return entries_[index].previous_copy; }

 private:
  static constexpr size_t kNoType = ~size_t{0};
  struct Entry {
    size_t type = kNoType;
    uint32_t previous_copy = 0;
    std::vector<uint32_t> opens{};
  };

  void open(uint32_t index);

  std::vector<OfType> types_;
  std::vector<Entry> entries_;
  std::multimap<Time, uint32_t> by_time_;
  std::map<std::string, uint32_t> by_text_;
};

}  // namespace ordain
