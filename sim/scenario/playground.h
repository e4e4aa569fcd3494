// A playground is a story whose cluster does not depend on its entries (sim/fault/story.h). Its
// key "playground" lists the explorer's controls.
#pragma once

#include "sim/scenario/story_intervention.h"

namespace ordain {

struct PlaygroundText {
  struct Setting {
    std::string name, pointer;
    Raw choices;
  };

  std::vector<std::string> keys{"x", "y", "z"};
  Raw actions, bugs;
  std::vector<Setting> settings;
  Duration speed = milliseconds(20);

  Value offered = Value::array();           // `actions`, with the last server's name for "last"
  std::vector<const MutantEntry*> mutants;  // those of `bugs`
};

std::shared_ptr<const AnyTable> playground_table();
// The result refers to both `playground` and `protocol`.
PlaygroundText read_playground(const Value& playground, const Protocol& protocol, uint32_t servers,
                               Reading& reading);

// Appends entries to a playground. All runs of scenario() see them, even those that have started.
class GrowingStory {
 public:
  // Returns why the entry must not be appended, or "".
  using Check = std::function<std::string(const StoryEntry&)>;

  // Throws InputError unless the scenario is a playground.
  GrowingStory(Scenario scenario, const Registry& registry);

  const Scenario& scenario() const { return scenario_; }
  // Requires that no run has passed `time`. If it throws InputError, nothing has changed.
  void append(const Value& entry, Time time, const Check& check);

 private:
  std::vector<Problem> read_last(const Check& check);

  const Registry& registry_;
  Scenario start_, scenario_;
  std::shared_ptr<StorySpec> story_;
  std::vector<NamedNode> nodes_;
};

}  // namespace ordain
