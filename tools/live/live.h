// A run for real: the nodes and clients of a scenario as processes that talk over TCP on this
// machine, keep their state in files, and are killed, paused and cut off as the scenario says.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "tools/live/judge.h"

namespace ordain::live {

// Who looks on while a run goes on.
struct Audience {
  std::function<void(NodeId node, Time time, const std::string& state)> state;  // JSON
  // As they are from now on, between so many nodes.
  std::function<void(const Network& links, uint32_t nodes)> links;
  std::function<void(Time time)> now;  // all that happened until then has been seen
};

// Who takes part: lines from a descriptor, each of which is a fault that strikes at once, or none.
// The run ends with them.
struct Hand {
  int lines = -1;  // none
  std::function<std::optional<FaultRule>(const std::string& line, Time now)> fault;
  std::function<void()> ready{};  // the nodes have started, and lines are read from now on
  std::function<void(const std::string& line, const std::string& why)> changed_nothing{};
  std::function<void(const std::string& line)> exceeded_max_down{};
};

struct LiveOptions {
  // What this program is to be called with to become a node: `be_node` (be_node.h) is to follow.
  std::function<std::vector<std::string>(const std::string& node)> command;
  std::string folder;  // for their state; there is one already
  Judge::Options judge;
  bool records = false;             // nodes record what they are given (tape.h)
  bool tells_all = false;           // nodes report messages and timers, too
  std::function<bool()> stopped{};  // looked at again and again: the run is to end now
  Audience audience{};
  Hand hand{};
};

struct LiveResult {
  RunResult run;
  uint64_t writes = 0;  // to all disks together, as the files of killed processes last told
  Duration writing;     // that these took
};

LiveResult run_live(const Scenario& scenario, const Registry& registry, uint64_t seed,
                    const LiveOptions& options);

}  // namespace ordain::live
