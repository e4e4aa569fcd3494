// Measures a scenario over several values of its keys, with the same seeds for each combination.
//
//   api::SweepOptions options;
//   options.keys = {{"/network/loss", {"1%", "5%", "20%"}}};
//   options.seeds = {1, 20};
//   for (const api::SweepPoint& point : api::sweep(registry, scenario, options).points)
//     std::cout << point.values[0] << ' ' << percentile(point.measured.measures.latencies_ns, 99);
#pragma once

#include <ordain/compare.h>

#include <functional>
#include <string>
#include <vector>

namespace ordain::api {

inline constexpr size_t kMaxSweepPoints = 10'000;

// A swept key replaces the swarm's range for that key. "/protocol" translates the scenario as
// compare() does.
struct SweepKey {
  std::string pointer;              // "/network/loss"
  std::vector<std::string> values;  // as for --set: JSON, or else a bare string
};

struct SweepOptions {
  std::vector<SweepKey> keys;  // without any, the only point is the scenario itself
  Seeds seeds{};
  Duration outage = milliseconds(250);  // a longer time in which no client is served is an outage
  bool verify = false;                  // as in SeedsOptions
  // Returns the scenario with these further settings. It is needed only for values that name files;
  // by default the settings are applied to the loaded scenario.
  std::function<Scenario(const std::vector<std::string>& settings)> load{};
  std::function<void(uint64_t seed, const Measurements&)> on_run{};  // with that run alone, sorted
  Control control{};
};

// One combination of values.
struct SweepPoint {
  std::vector<std::string> values;    // one for each key
  std::vector<std::string> settings;  // with these, load() and run() repeat any of its runs
  Scenario scenario;
  Measurements measured;  // sorted; its heading is "/nodes=3 /network/loss=5%"
  SeedsOutcome runs;
};

struct SweepOutcome {
  Status status = Status::passed;  // as run_seeds() would give for all runs together
  // The last key varies fastest. After an interruption, only the points with a run are here.
  std::vector<SweepPoint> points;
  std::vector<Problem> warnings;  // that the scenario alone does not have, each once
  Conclusion conclusion{};        // the reasons for `status`, and the evidence
};

// Validates every combination before the first run. Throws InputError for an invalid key or value,
// and for more than kMaxSweepPoints combinations.
SweepOutcome sweep(const Registry& registry, const Scenario& scenario, const SweepOptions& options);

}  // namespace ordain::api
