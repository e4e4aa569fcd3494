// Finds the servers that keep their state in files, and so should survive kills and power losses.
//
// At a first start, a write-ahead log looks like any other log. Only a restart tells them apart: a
// server reads its state back. A pid file may be read too, but it does not change during the work.
#pragma once

#include <ordain/api.h>

#include <string>
#include <vector>

namespace ordain::programs {

// Each list has the names of servers.
struct StoredState {
  std::vector<std::string> stored{};  // after a restart, they read a file that their work changes
  std::vector<std::string> synced{};  // they also sync such a file
};

// Runs seed 1 of a scenario whose only fault kills all servers at `killed`. They get `startup` to
// read their files.
StoredState observe_stored_state(const Registry& registry, const Scenario& scenario,
                                 Duration killed, Duration startup, const api::Control& control);

}  // namespace ordain::programs
