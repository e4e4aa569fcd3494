// The actions of a cluster's story. Each is one call of the user's client (story_requests.h).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/check/value.h"
#include "sim/scenario/actions.h"

namespace ordain::cluster {

// The argument of each of these actions.
struct StoryRequest {
  std::optional<uint64_t> key{};
  check::Value value{};  // nil, a number, or the old and new number of a cas
  Duration timeout = kStoryTimeout;
  std::string place{};  // for errors: "/events/2"
};

ActionList story_actions();

// Returns whether a story alone chooses the operations before healing, and says what they must
// show.
bool is_scripted(const ClusterPlan& plan);

// Returns why the clients of a cluster file cannot carry out the plan's story.
std::vector<Problem> check_story(const ClusterPlan& plan, bool has_job);

}  // namespace ordain::cluster
