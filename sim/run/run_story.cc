// Turns a story's progress into the run's deadline and verdict.
#include "sim/base/quirks/stories.h"
#include "sim/core/group_names.h"
#include "sim/run/no_deadline.h"
#include "sim/run/run.h"
#include "sim/story/story_director.h"

namespace ordain {

void Run::follow_story() {
  const StoryProgress& story = *world_.story();
  if (phase_ == Phase::safety && story.spec->earliest_end && deadline_ != kNoDeadline) {
    deadline_ = std::max({*story.spec->earliest_end, story.end(), world_.now()});
    if (story.spec->is_playground) deadline_ = story.next_written_time().value_or(deadline_);
  }
  if (!story.mismatch) return;
  const auto& [reason, signature, at, is_wrong_value] = *story.mismatch;
  if (engine_.has(quirk::expectations_judge_swarms) && !is_wrong_value && !swarm_.on.empty()) {
    return monitor_.report().undecided(kStoryProperty,
                                       reason + "; the swarm's faults may be the cause",
                                       UndecidedKind::too_few_results);
  }
  Violation violation{kStoryProperty, with_generated_names(reason, world_.groups()), at.event,
                      at.time, at.node};
  violation.group = world_.groups().size() - 1;
  monitor_.report().add_verbatim(std::move(violation), signature);
}

void Run::set_end(Time time) {
  story_end_ = time;
  if (!world_.story()->spec->first_added) deadline_ = time;
}

bool Run::step_before_end() {
  const bool had_ended = phase_ == Phase::ended;
  const Time deadline = deadline_;
  waits_at_end_ = true;
  step();
  const bool stays_ended = had_ended && deadline_ == deadline;
  return std::exchange(waits_at_end_, false) && !stays_ended;
}

// Acts for the story when no event is due. Returns false if the phase ends instead. At one instant,
// a playground's entries precede that, and those of a continuation follow it.
bool Run::continue_story() {
  const StoryProgress& story = *world_.story();
  const Time now = world_.now();
  if (phase_ == Phase::safety && story.next_written_time() == now) {
    StoryDirector(world_).begin_timed();
    return true;
  }
  if (!story.spec->first_added) return std::exchange(waits_at_end_, false);
  if (now >= deadline_) return false;
  const bool has_entry = story.next_time() <= now;
  if (!has_entry && std::exchange(waits_at_end_, false)) return true;
  if (phase_ == Phase::liveness || !has_entry) {  // the liveness check would be unfair
    if (suspended_deadline_) result_.liveness = {};
    suspended_deadline_.reset();
    liveness_.on = false;
    cluster_.reset();
    phase_ = Phase::safety;
    deadline_ = kNoDeadline;
  }
  if (has_entry) {
    StoryDirector(world_).begin_timed();
    return true;
  }
  if (story.is_continued()) end_story();
  end();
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
