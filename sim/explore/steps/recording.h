// Turns a timed run into a list of steps (step.h). A message that a node sends to itself belongs to
// the step that sent it, unless time has passed or another step has come between.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "sim/clock/clock_config.h"
#include "sim/explore/steps/step.h"
#include "sim/run/run_spec.h"
#include "sim/story/story_progress.h"

namespace ordain::stepwise {

enum class Until : uint8_t { healing, end };

struct Recording {
  StepList steps;                    // empty if the run has more steps than were asked for
  uint64_t count = 0;                // of the run's steps
  size_t before_healing = 0;         // the length of that part of `steps`
  std::vector<ClockSetting> clocks;  // those that are wrong from the start
  std::set<std::pair<NodeId, NodeId>> lost, overtook;  // the links on which a message did so
  // By link: the types of the messages that a fault has selected and dropped.
  std::map<std::pair<NodeId, NodeId>, std::set<std::string>> dropped_types;
  std::vector<Action> lies;  // the `lie` faults that have changed a message
  Duration longest_delay, longest_write;
  Duration longest_wait;          // of a node's message to itself, while its timers fired
  bool interrupted = false;       // a crash or a partition lost messages that a node had sent
  std::vector<NodeId> byzantine;  // replays make them faulty from the start
  // Each beginning of a story's action, by entry. One that never began is listed without a call,
  // because the cluster and the numbers of the words may depend on it.
  std::vector<StoryProgress::HookCall> actions;
};

// Requires a spec without a swarm, unless `most` is 0 and the steps are only counted.
Recording record_steps(const RunSpec& spec, uint64_t seed, Until until, uint64_t most);

}  // namespace ordain::stepwise
