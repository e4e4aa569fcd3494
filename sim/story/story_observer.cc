#include "sim/story/story_observer.h"

#include "sim/story/story_director.h"

namespace ordain {

static_assert(kFirstStoryRule == kFirstObservedRule);

std::shared_ptr<WorldObserver> observer_of(std::shared_ptr<const StorySpec> story) {
  return std::make_shared<StoryObserver>(std::move(story));
}

StoryObserver::StoryObserver(std::shared_ptr<const StorySpec> story) {
  progress_.entries.resize(story->written());
  progress_.unfinished = story->written();
  progress_.spec = std::move(story);
}

// Every world gets its observer from observer_of().
StoryProgress& StoryObserver::progress_of(World& world) {
  return static_cast<StoryObserver&>(world.observer()).progress_;
}

std::shared_ptr<WorldObserver> StoryObserver::clone() const {
  return std::make_shared<StoryObserver>(*this);
}

std::vector<FaultRule> StoryObserver::first_rules() const {
  std::vector<FaultRule> out = progress_.spec->rules;
  std::erase_if(out, [&](const FaultRule& rule) {
    return entry_of_rule(rule.id) >= progress_.spec->written();
  });
  return out;
}

WorldObserver::Growth StoryObserver::growth() const {
  if (progress_.spec->is_playground) return Growth::all_rules;
  return progress_.spec->may_grow() ? Growth::later_rules : Growth::none;
}

bool StoryObserver::wake(World& world) { return StoryDirector(world, progress_).wake(); }

void StoryObserver::on_alarm(World& world) { StoryDirector(world, progress_).advance(); }

void StoryObserver::on_healing(World& world) {
  if (progress_.is_continued()) StoryDirector(world, progress_).advance();
}

bool StoryObserver::admits(World& world, const FaultRule& rule, const WorldEvent& event) {
  StoryDirector director(world, progress_);
  return director.admits(rule, director.sighting(event));
}

void StoryObserver::on_scheduled(World& world, const Strike& due) {
  StoryDirector(world, progress_).note_scheduled(due);
}

void StoryObserver::on_due(World& world, StrikeId id, NodeId reporter) {
  StoryDirector(world, progress_).fire(id, reporter);
}

void StoryObserver::on_event(World& world, const WorldEvent& event) {
  StoryDirector director(world, progress_);
  director.record(director.sighting(event));
}

void StoryObserver::on_operation(World& world, NodeId node, uint16_t channel, const OpEvent& op) {
  StoryDirector(world, progress_).take_operation(node, channel, op);
}

void StoryObserver::on_result(World& world, NodeId node, const ActionResult& result) {
  StoryDirector(world, progress_).take_result(node, result);
}

}  // namespace ordain
