// The steps of a test that `ordain test` and the functions of <ordain/api.h> share.
#pragma once

#include <ordain/api.h>

#include <optional>
#include <string>
#include <vector>

#include "tools/programs/harness_flags.h"
#include "tools/programs/results_folder.h"

namespace ordain::programs {

inline constexpr Duration kProgramRunTime = seconds(600);

struct TestPlan {
  TestFlags flags;
  std::vector<std::string> settings{};
  std::optional<ClusterDefaults> cluster{};
  std::optional<uint64_t> seed{};
  Warn warn = ignore_warning;

  // Returns the scenario without running anything. Throws InputError.
  Scenario load(const Registry& registry) const;
  // Returns the result of load() with its faults and time limit behind the nodes' start-up, which
  // it measures as measure_startup() does. Returns nothing if the nodes never become ready.
  std::optional<Scenario> settle(const Registry& registry, const Scenario& loaded,
                                 const api::Control& control, ResultsFolder& results) const;
};

// Applies `setup` to the plan, and settles it for the protocol that runs the programs.
api::PreparedTest prepare_test(Protocol protocol, TestPlan plan, const api::TestSetup& setup);

}  // namespace ordain::programs
