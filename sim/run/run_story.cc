// Turns a story's progress into the run's deadline and verdict.
#include "sim/base/quirks/stories.h"
#include "sim/run/run.h"
#include "sim/world/story_director.h"

namespace ordain {

void Run::follow_story() {
  const StoryProgress& story = *world_.story();
  if (phase_ == Phase::safety && story.spec->earliest_end) {
    deadline_ = std::max({*story.spec->earliest_end, story.end(), world_.now()});
  }
  if (phase_ == Phase::safety && story.spec->is_playground) {
    const Time next = story.next_time();
    if (!story.spec->earliest_end) {
      deadline_ = std::min(story_end_, next);
    } else if (next != Time::max()) {
      deadline_ = next;
    }
  }
  if (!story.mismatch) return;
  const auto& [reason, signature, at, is_wrong_value] = *story.mismatch;
  if (engine_.has(quirk::expectations_judge_swarms) && !is_wrong_value && !swarm_.on.empty()) {
    return monitor_.report().undecided(kStoryProperty,
                                       reason + "; the swarm's faults may be the cause",
                                       UndecidedKind::too_few_results);
  }
  Violation violation{kStoryProperty, reason, at.event, at.time, at.node};
  violation.group = world_.groups().size() - 1;
  monitor_.report().add_verbatim(std::move(violation), signature);
}

void Run::set_end(Time time) {
  story_end_ = time;
  if (phase_ == Phase::safety) follow_story();
}

bool Run::step_before_end() {
  if (phase_ == Phase::ended) return false;
  waits_at_end_ = true;
  step();
  return std::exchange(waits_at_end_, false);
}

// Returns whether the run goes on, although no event is due before the deadline.
bool Run::continue_story() {
  if (world_.story()->next_time() > world_.now()) return std::exchange(waits_at_end_, false);
  StoryDirector(world_).begin_timed();
  return true;
}

void Run::end_story() {
  StoryDirector(world_).finish();
  const StoryNote* missed = world_.story()->first_missed();
  if (missed == nullptr || world_.story()->spec->is_workload) return;
  // A campaign goes on after a run with too few results.
  monitor_.report().undecided(
      kStoryProperty, missed->text,
      swarm_.on.empty() ? UndecidedKind::unchecked : UndecidedKind::too_few_results);
}

}  // namespace ordain
