// Warns of a campaign that repeats one schedule, as the stories of older labs do.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"
#include "tools/files/warnings.h"

namespace ordain::api {

inline void warn_of_fixed_timing(const Scenario& scenario) {
  const Value* start_seeds = scenario.tree.at_pointer("/config/start_seeds");
  if (scenario.story == nullptr || start_seeds == nullptr || start_seeds->text != "1") return;
  std::string fixed = "the program's random timeouts";
  std::string options = "--set /config/start_seeds=16";
  if (const Distribution& delay = scenario.network.all.delay; delay.shortest() == delay.longest()) {
    fixed += " or the network's delays";
    options += R"( --set '/network/delay=["1ms","10ms"]')";
  }
  report_warning(scenario.source + ": the seeds do not vary " + fixed + "; add " + options);
}

}  // namespace ordain::api
