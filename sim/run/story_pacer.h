// Turns a story's progress into the run's deadline and verdict, and begins its timed entries.
// Without a story it does nothing.
#pragma once

#include <utility>

#include "sim/run/phases.h"
#include "sim/world/world.h"

namespace ordain::detail {

class StoryPacer {
 public:
  StoryPacer(const RunSpec& spec, const SwarmDraw& swarm);

  // Returns the time until which the world may step.
  Time next_stop(const World& world, const RunPhases& phases) const {
    return has_story_ ? stop_of_story(world, phases) : phases.deadline();
  }
  // Moves the time of healing to the story's end, and reports a failed expectation.
  void after_step(const World& world, RunPhases& phases, Report& report) const {
    if (has_story_) follow(world, phases, report);
  }

  enum class Stop : uint8_t { deadline, entry, pause, end_of_continuation };
  // Returns why the world has stopped. A pause clears the request for it.
  Stop take_stop(const World& world, const RunPhases& phases);
  static void begin_entry(World& world);
  void end_story(World& world, Report& report) const;
  void end_continuation(World& world, Report& report) const;
  // Returns whether a continuation goes on after the end of its scenario.
  bool outlasts_scenario(const World& world) const;
  void drop_continuation(World& world);

  void set_end(Time time, const World& world, RunPhases& phases);
  // Sets whether the run pauses at that end instead of ending. Returns the previous request.
  bool request_pause(bool pauses) { return std::exchange(pauses_at_end_, pauses); }

 private:
  Time stop_of_story(const World& world, const RunPhases& phases) const;
  void follow(const World& world, RunPhases& phases, Report& report) const;

  bool has_story_;
  bool has_swarm_;
  bool pauses_at_end_ = false;
  EngineRules engine_;
  Time end_;
};

}  // namespace ordain::detail
