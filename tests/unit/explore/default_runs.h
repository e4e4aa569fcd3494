// The runs that the default strategy makes of a scenario, one at a time.
#pragma once

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/seed_token.h"

namespace ordain::default_runs {

inline Scenario raft_under(const std::string& swarm, std::vector<std::string> settings = {}) {
  settings.insert(settings.begin(), "/swarm=" + swarm);
  return load_scenario(R"({"name": "t", "protocol": "raft", "nodes": 3, "duration": "1s"})",
                       "t.json", builtin_registry(), settings);
}

class DefaultRuns {
 public:
  explicit DefaultRuns(Scenario scenario) : scenario_(std::move(scenario)) {}

  RunOrder order(uint64_t index) const {
    RunOrder out{scenario_, builtin_registry(), *strategy_, index, index + 1};
    out.entry = strategies().data();
    return out;
  }
  // These two return the indexes among the first 100 runs.
  std::vector<uint64_t> with_echoes() const {
    return select([](const GuidedRun& run) { return run.is_trial(); });
  }
  std::vector<uint64_t> with_readers() const {
    return select([](const GuidedRun& run) {
      return run.scenario().tree.at_pointer("/clients/attempts") != nullptr &&
             run.scenario().tree.at_pointer("/clients/attempts")->text == "1";
    });
  }

  // Returns the run's trace, after checking that its token and its repro give the same run.
  std::vector<TraceEvent> replayed(uint64_t index) const {
    RunOrder verified = order(index);
    verified.always_verifies = true;
    const RunSummary counted = run_one(verified);
    EXPECT_TRUE(counted.verified) << counted.divergence;
    const TokenRun token(scenario_, builtin_registry(),
                         read_seed_token(token_of_run(order(index), {})));
    const Scenario saved =
        load_scenario(write_scenario(token.scenario().tree), "saved.json", builtin_registry());
    RunOptions traced;
    traced.record_trace = true;
    RunResult result = prepare_run(saved, builtin_registry()).run(traced);
    EXPECT_EQ(result.digest, counted.digest) << "run " << index;
    return std::move(result.trace);
  }

  std::vector<uint64_t> select(const std::function<bool(const GuidedRun&)>& has,
                               uint64_t runs = 100) const {
    std::vector<uint64_t> out;
    for (uint64_t index = 0; index < runs; ++index) {
      const RunOrder ordered = order(index);
      if (has(GuidedRun(ordered))) out.push_back(index);
    }
    return out;
  }

 private:
  Scenario scenario_;
  std::unique_ptr<SearchStrategy> strategy_ = strategies().front().make();
};

}  // namespace ordain::default_runs
