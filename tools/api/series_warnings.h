// What a scenario keeps a series of runs from checking.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/files/warnings.h"

namespace ordain::api {

// The stories of older labs repeat one schedule.
inline void warn_of_fixed_timing(const Scenario& scenario, const Warn& warn) {
  const Value* start_seeds = scenario.tree.at_pointer("/config/start_seeds");
  if (scenario.story == nullptr || start_seeds == nullptr || start_seeds->text != "1") return;
  std::string fixed = "the program's random timeouts";
  std::string options = "--set /config/start_seeds=16";
  if (const Distribution& delay = scenario.network.all.delay; delay.shortest() == delay.longest()) {
    fixed += " or the network's delays";
    options += R"( --set '/network/delay=["1ms","10ms"]')";
  }
  warn({scenario.source + ": the seeds do not vary " + fixed + "; add " + options});
}

}  // namespace ordain::api
