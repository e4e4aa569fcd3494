// The functions that single servers still failed at the end of a passing run, as followers may.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/harness_run.h"

namespace ordain::clusters {

struct ServerRefusal {
  std::string server, f;
  bool answered = false;
  std::string error;    // the last one
  bool retried = true;  // false: the clients have left the server, so it may also have recovered
  bool served_before = false;  // the same function and key
};
BOOST_DESCRIBE_STRUCT(ServerRefusal, (), (server, f, answered, error, retried, served_before))

// Returns none unless the run is a cluster's, and has passed.
std::vector<ServerRefusal> lasting_refusals(const programs::TestRun& test);

}  // namespace ordain::clusters
