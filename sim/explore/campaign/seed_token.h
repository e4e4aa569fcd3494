// A seed token, such as 37-h7k2m9qd4x, identifies a campaign's run without the campaign.
//
// The number is the seed from which the strategy began. The rest is in base 32: the engine version,
// a hash of the scenario, the strategy, its tape (strategy_tape.h) and a checksum. A token lists no
// faults and has no digest. The strategy chooses again, so a token also runs with changed code.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/explore/campaign/run_one.h"

namespace ordain {

struct SeedToken {
  uint64_t seed = 0;
  uint64_t scenario = 0;  // scenario_mark()
  const StrategyEntry* strategy = nullptr;
  std::string tape;
  std::optional<WorkerLimits> limits{};  // of a run that crashed or hung its process
  EngineRules rules{};                   // of the engine that printed a token that was read

  std::string text() const;
};

// Removes the white space that copying from a log or a mail may add.
std::string without_token_blanks(std::string_view text);

// Returns whether the text is meant as a token rather than as a number.
bool is_seed_token(std::string_view typed);

// Ignores white space and case. Throws InputError for a damaged token, or one of a newer engine.
SeedToken read_seed_token(std::string_view typed);

// Returns a short hash of the scenario, without the parts that fixing a bug may change: its
// mutants, its expectation, the default swarm's expansion and a cluster's measured start-up. It
// ignores the spelling of values, and the order of keys wherever that has no effect on a run.
uint64_t scenario_mark(const Scenario& scenario);

bool belongs_to(const SeedToken& token, const Scenario& scenario);

// The run that a token identifies, under the rules of the token's engine.
class TokenRun {
 public:
  // Throws InputError if the token belongs to another scenario.
  TokenRun(const Scenario& scenario, const Registry& registry, const SeedToken& token);
  TokenRun(const TokenRun&) = delete;
  TokenRun& operator=(const TokenRun&) = delete;

  const RunOrder& order() const { return order_; }
  // Simulates the run in this process, and returns a scenario whose own seed repeats it. Throws
  // Interrupted once `stop` returns true.
  Scenario scenario(const std::function<bool()>& stop = {}) const;

 private:
  Scenario scenario_;
  std::unique_ptr<SearchStrategy> strategy_;
  RunOrder order_;
};

}  // namespace ordain
