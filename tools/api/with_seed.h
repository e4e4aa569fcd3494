// The handling of --seed that the library and the command line share. Not public.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include "sim/explore/campaign/seed_token.h"

namespace ordain::api {

// A larger number in a seed or token is a first seed that was chosen, as by --seed random.
inline constexpr uint64_t kLongestCampaign = 100'000;

struct SeededScenario {
  Scenario scenario;
  // Set if the token's run has crashed or hung a worker again. `scenario` is then its repro.
  std::optional<RunOutcome> lost{};
};

// Repeats a run that has ended its process in a worker, whose fingerprint a replay expects. Returns
// nothing if the run now ends.
std::optional<SeededScenario> lose_in_worker(const Registry& registry, const Scenario& scenario,
                                             const std::string& reason);

// Does the work of with_seed().
SeededScenario resolve_seed(const Registry& registry, const Scenario& scenario,
                            const std::string& seed, const Control& control);

// Throws InputError if the last seed would overflow.
Seeds seeds_of_runs(uint64_t first, uint64_t runs);

// Throws InputError for anything but a number.
uint64_t read_plain_seed(const std::string& text);

// Gives each failure its seed_command. `command` lacks only --seed; by default it is `run` with the
// arguments that the campaign has recorded.
void set_seed_commands(const Registry& registry, FuzzOutcome& outcome,
                       const std::string& command = "");

}  // namespace ordain::api
