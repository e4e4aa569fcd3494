// Finds out whether a run made no progress because its network is too slow for its timeouts.
//
// No protocol says which of its durations are timeouts. Their timers show it on a fast network,
// where a timeout is cancelled and an interval expires. The search compares them with the median
// round trip. It then tries at most three commands, with longer timeouts or a shorter delay, and
// returns the first that passes. Each of these runs has a limit on its steps.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/request/request.h"

namespace ordain::api {

struct SlowNetwork {
  struct Timeout {
    std::string name;  // as --set takes it
    Duration low, high;
  };
  enum class Remedy : uint8_t { none, longer_timeouts, shorter_delay };

  Duration round_trip;
  // Those that a round trip reaches, or else those that a few round trips reach.
  std::vector<Timeout> timeouts{};
  Remedy remedy = Remedy::none;
  ScenarioRequest passing{};  // with a remedy, the run has passed with this request
};

// The arguments of load_request(). The files must be readable more than once.
struct ScenarioSource {
  const std::string& path;
  const ScenarioRequest& request;
  const std::vector<std::string>& inputs;
};

// A run of a series may not be the one that its seed gives.
enum class FailedRun : uint8_t { single, of_series };

// A run of `sampled`, which a seed has drawn from `source`, must have been undecided or have
// violated only liveness. Returns nothing unless the seed's own run has these `violations` without
// mutants too, and without faults unless a round trip reaches a timeout. It tries at most three
// remedies.
std::optional<SlowNetwork> find_slow_network(const Registry& registry, const ScenarioSource& source,
                                             const Scenario& sampled, FailedRun failed,
                                             std::span<const Violation> violations);

}  // namespace ordain::api
