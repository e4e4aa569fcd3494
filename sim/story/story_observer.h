// A story as the observer of its world. It has the story's progress, and passes each event to the
// director.
#pragma once

#include "sim/story/story_progress.h"
#include "sim/world/world_observer.h"

namespace ordain {

class StoryObserver final : public WorldObserver {
 public:
  explicit StoryObserver(std::shared_ptr<const StorySpec> story);

  // Requires a world with a story. Its copies no longer share the progress.
  static StoryProgress& progress_of(World& world);

  std::shared_ptr<WorldObserver> clone() const override;
  const StoryProgress* story() const override { return &progress_; }
  std::vector<FaultRule> first_rules() const override;
  Growth growth() const override;
  bool is_waiting() const override { return !progress_.firings.empty(); }
  bool wake(World& world) override;
  void on_alarm(World& world) override;
  void on_healing(World& world) override;
  bool admits(World& world, const FaultRule& rule, const WorldEvent& event) override;
  void on_scheduled(World& world, const Strike& due) override;
  void on_due(World& world, StrikeId id, NodeId reporter) override;
  void on_event(World& world, const WorldEvent& event) override;
  void on_handler() override { ++progress_.other_handlers; }
  void on_operation(World& world, NodeId node, uint16_t channel, const OpEvent& op) override;
  void on_result(World& world, NodeId node, const ActionResult& result) override;

 private:
  StoryProgress progress_;
};

}  // namespace ordain
