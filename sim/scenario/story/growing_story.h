// Appends timed entries to a sampled scenario. All runs of scenario() see them, even those that
// have started. A playground keeps them in "events", and any other scenario in its "continuation".
#pragma once

#include <span>

#include "sim/scenario/story/story_reader.h"

namespace ordain {

// Returns whether the scenario keeps appended entries in "events".
bool grows_in_place(const Scenario& scenario);

class GrowingStory {
 public:
  // Returns why the entry must not be appended, or "".
  using Check = std::function<std::string(const StoryEntry&)>;

  GrowingStory(Scenario scenario, const Registry& registry);

  // Its tree stays as it was given.
  const Scenario& scenario() const { return scenario_; }
  const Protocol* protocol() const { return protocol_; }  // null for independent groups

  // The entries before the continuation, and the others. A playground has only the latter.
  std::span<const Value> written() const { return std::span(list_.items).first(first()); }
  std::span<const Value> entries() const { return std::span(list_.items).subspan(first()); }
  std::optional<Time> time_of(size_t entry) const;  // none if it has another trigger

  // Requires that no run has passed the entry's "at". If it throws InputError, nothing has changed.
  void append(const Value& entry, const Check& check = nullptr);
  // Reads an action without appending it. Returns none if this cluster cannot carry it out.
  std::optional<StoryEntry> preview(const Value& action) const;
  // Sets StorySpec::until.
  void set_end(std::optional<Time> until) { story_->until = until; }

 private:
  size_t first() const { return story_->first_added.value_or(0); }
  void read_entry(const Value& list, StorySpec& story, Reading& reading) const;
  void read_last(Reading& reading);
  void read_rule(Reading& reading);
  void check_action(const At& at, Reading& reading) const;

  const Registry& registry_;
  Scenario start_, scenario_;
  const Protocol* protocol_ = nullptr;
  std::shared_ptr<StorySpec> story_;
  Value list_ = Value::array();  // of all entries
  std::vector<NamedNode> nodes_;
};

}  // namespace ordain
