#include "sim/run/story_pacer.h"

#include <algorithm>

#include "sim/base/quirks/stories.h"
#include "sim/core/group_names.h"
#include "sim/story/story_director.h"

namespace ordain::detail {

StoryPacer::StoryPacer(const RunSpec& spec, const SwarmDraw& swarm)
    : has_story_(spec.story != nullptr),
      has_swarm_(!swarm.on.empty()),
      engine_(spec.rules()),
      end_{spec.duration.ns} {
  if (has_story_ && spec.story->first_added) end_ = spec.story->until.value_or(Time::max());
}

Time StoryPacer::stop_of_story(const World& world, const RunPhases& phases) const {
  const StoryProgress& story = *world.story();
  if (phases.is_healed() && !story.spec->first_added) return phases.deadline();
  return std::min(phases.deadline(), story.next_stop(end_, !phases.has_deadline()));
}

void StoryPacer::follow(const World& world, RunPhases& phases, Report& report) const {
  const StoryProgress& story = *world.story();
  if (phases.awaits_healing() && story.spec->earliest_end) {
    const Time end = std::max({*story.spec->earliest_end, story.end(), world.now()});
    phases.set_deadline(story.spec->is_playground ? story.next_written_time().value_or(end) : end);
  }
  if (!story.mismatch) return;
  const auto& [reason, signature, at, is_wrong_value] = *story.mismatch;
  if (engine_.has(quirk::expectations_judge_swarms) && !is_wrong_value && has_swarm_) {
    return report.undecided(kStoryProperty, reason + "; the swarm's faults may be the cause",
                            UndecidedKind::too_few_results);
  }
  Violation violation{kStoryProperty, with_generated_names(reason, world.groups()), at.event,
                      at.time, at.node};
  violation.group = world.groups().size() - 1;
  report.add_verbatim(std::move(violation), signature);
}

// At one instant, a playground's entries precede the deadline, and those of a continuation follow
// it.
StoryPacer::Stop StoryPacer::take_stop(const World& world, const RunPhases& phases) {
  if (!has_story_) return Stop::deadline;
  const StoryProgress& story = *world.story();
  const Time now = world.now();
  if (!phases.is_healed() && story.next_written_time() == now) return Stop::entry;
  if (!story.spec->first_added) return request_pause(false) ? Stop::pause : Stop::deadline;
  if (now >= phases.deadline()) return Stop::deadline;
  if (story.next_time() <= now) return Stop::entry;
  return request_pause(false) ? Stop::pause : Stop::end_of_continuation;
}

void StoryPacer::begin_entry(World& world) { StoryDirector(world).begin_timed(); }

void StoryPacer::end_story(World& world, Report& report) const {
  if (!has_story_) return;
  StoryDirector(world).finish();
  const StoryNote* missed = world.story()->first_missed();
  if (missed == nullptr || world.story()->spec->is_workload) return;
  // A campaign goes on after a run with too few results.
  report.undecided(kStoryProperty, missed->text,
                   has_swarm_ ? UndecidedKind::too_few_results : UndecidedKind::unchecked);
}

void StoryPacer::end_continuation(World& world, Report& report) const {
  if (world.story()->is_continued()) end_story(world, report);
}

bool StoryPacer::outlasts_scenario(const World& world) const {
  const StoryProgress* story = world.story();
  return story != nullptr && story->spec->first_added &&
         story->next_stop(end_, false) != Time::max();
}

void StoryPacer::drop_continuation(World& world) {
  if (!has_story_) return;
  StoryDirector(world).skip_timed();
  end_ = Time::max();
  pauses_at_end_ = false;
}

void StoryPacer::set_end(Time time, const World& world, RunPhases& phases) {
  end_ = time;
  if (!world.story()->spec->first_added) phases.set_deadline(time);
}

}  // namespace ordain::detail
