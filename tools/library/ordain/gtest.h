// GoogleTest support. A Simulation runs in the test's own process and works with gtest_main.
//
//   TEST(MyKv, SurvivesCrashes) {
//     const ordain::gtest::Simulation simulation(my::register_protocol, "crashes.json");
//     const auto run = simulation.run(7);
//     EXPECT_TRUE(run.passed());
//     EXPECT_FALSE(run.result.history.empty());     // also run.violation() and run.digest()
//     EXPECT_TRUE(simulation.run_seeds(1, 1000).passed());
//   }
//
// A failing assertion prints the verdict, the timeline or counterexample, and how to reproduce it.
// Invalid input throws InputError, which GoogleTest reports as a failure. Breakpoints in a protocol
// are hit by every call except fuzz(), whose runs are in worker processes.
#pragma once

#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/main.h>
#include <sys/wait.h>

#include <array>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <string>

#include "sim/platform/platform.h"
#include "tools/cli/in_process.h"
#include "tools/files/typed_command.h"

namespace ordain::gtest {

// An outcome of api.h, with assertions for EXPECT_TRUE and ASSERT_TRUE.
template <class Outcome>
class Result : public Outcome {
 public:
  explicit Result(detail::Reported<Outcome> reported)
      : Outcome(std::move(reported.outcome)), findings_(std::move(reported.findings)) {}

  // Succeeds if the program would exit with 0: the scenario's "expect" is met, a repro recurs, or a
  // history satisfies its property. An undecided result fails.
  testing::AssertionResult passed() const {
    return assertion(findings_.status == api::Status::passed, "");
  }
  // Succeeds if the named property was violated, whatever the scenario expects.
  testing::AssertionResult violates(const std::string& wanted) const {
    bool found = false;
    for (const Violation& each : violations()) found = found || each.property == wanted;
    return assertion(found, "expected a violation of " + wanted);
  }
  // Succeeds if no property was violated and the result is decided, whatever the scenario expects.
  // On a replay, this is the regression test for a fixed bug.
  testing::AssertionResult has_no_violation() const {
    return assertion(findings_.conclusive && violations().empty(), "expected no violation");
  }

  const std::vector<Violation>& violations() const { return findings_.violations; }
  const std::string& report() const { return findings_.report; }  // as the assertions print it

 private:
  testing::AssertionResult assertion(bool holds, const std::string& expectation) const {
    return testing::AssertionResult(holds) << expectation << "\n" << report();
  }

  detail::Findings findings_;
};

// A loaded scenario or repro.
class Simulation {
 public:
  // `more` registers your protocols beside the bundled ones, and may be null. The options are
  // `settings` and `inputs`, as for --set and --input, and `program`, the executable that commands
  // in failure messages should name.
  Simulation(Registration more, const std::string& path, SimulationOptions options = {})
      : runner_(more, path, std::move(options)) {}

  // For the other functions of api.h.
  const Registry& registry() const { return runner_.registry(); }
  const Scenario& scenario() const { return runner_.scenario(); }

  // Runs one seed; by default the scenario's.
  Result<api::RunOutcome> run(uint64_t seed) const { return run(api::RunOptions{.seed = seed}); }
  Result<api::RunOutcome> run(const api::RunOptions& options = {}) const {
    return Result(runner_.run(options));
  }

  // Runs the seed token that a failure of fuzz() has printed.
  Result<api::RunOutcome> run_token(const std::string& token,
                                    const api::RunOptions& options = {}) const {
    return Result(runner_.run_token(token, options));
  }

  // Runs the seeds from `first` to `last`, and stops at the first that does not meet "expect".
  // Like --until-failure, it continues after an undecided run.
  Result<api::SeedsOutcome> run_seeds(uint64_t first, uint64_t last) const {
    return Result(runner_.run_seeds({first, last}));
  }

  // Searches up to `runs` schedules for a violation, shrinks the first one, and saves its repro in
  // the folder "ordain-failures". The test must have only one thread.
  Result<api::FuzzOutcome> fuzz(uint64_t runs) const {
    api::FuzzOptions options;
    options.campaign.runs = runs;
    options.campaign.until_failure = true;
    return fuzz(options);
  }
  Result<api::FuzzOutcome> fuzz(const api::FuzzOptions& options) const {
    return Result(runner_.fuzz(options));
  }

  // Checks every schedule within the scenario's "explore" bounds.
  Result<api::ExploreOutcome> explore(const api::ExploreOptions& options = {}) const {
    return Result(runner_.explore(options));
  }

  // Replays the file, which must be a repro.
  Result<api::ReplayOutcome> replay(const api::ReplayOptions& options = {}) const {
    return Result(runner_.replay(options));
  }

 private:
  detail::Runner runner_;
};

// Checks a history from any system: check_history(api::load_history("history.edn")).
inline Result<api::Judgement> check_history(const api::CheckRequest& request) {
  return Result(detail::check_history(request));
}

}  // namespace ordain::gtest

namespace ordain {

// The functions below run the test's own executable as a child process, so a protocol that crashes
// or hangs fails only one test. They succeed if the child exits with 0, and otherwise print its
// output. They require this main(), in place of gtest_main:
//
//   int main(int argc, char** argv) { return ordain::test_program(argc, argv, my_registration); }

// Runs the subcommand that the first argument names, or else the tests. Returns the exit status.
inline int test_program(int argc, char** argv, Registration more = nullptr) {
  if (argc > 1 && argv[1][0] != '-') return program(argc, argv, more);
  platform::remember_program_name(argv[0]);
  testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}

// Runs a subcommand with its arguments, which a shell splits: run_verb("run a.json --seed 7").
inline testing::AssertionResult run_verb(const std::string& words) {
  const std::string program = platform::own_executable();
  const std::string command = shell_word(program) + " " + words;
  std::fflush(nullptr);
  std::FILE* told = popen((command + " 2>&1").c_str(), "r");
  if (told == nullptr) return testing::AssertionFailure() << "cannot start " << command;
  std::string text;
  std::array<char, 4096> piece;
  while (const size_t got = std::fread(piece.data(), 1, piece.size(), told)) {
    text.append(piece.data(), got);
  }
  const int status = pclose(told);
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return testing::AssertionSuccess();
  return testing::AssertionFailure() << command << "\n" << text;
}

inline testing::AssertionResult run_seed(const std::string& scenario, uint64_t seed) {
  return run_verb("run " + shell_word(scenario) + " --seed " + std::to_string(seed));
}

// Stops at the first failing seed, and prints its shrunk counterexample.
inline testing::AssertionResult run_seeds(const std::string& scenario, uint64_t first,
                                          uint64_t last) {
  return run_verb("fuzz " + shell_word(scenario) + " --strategy random --until-failure --seed " +
                  std::to_string(first) + " --runs " + std::to_string(last - first + 1));
}

inline testing::AssertionResult run_every_schedule(const std::string& scenario) {
  return run_verb("explore " + shell_word(scenario));
}

// `property` is one of those in `check --help`. By default it is inferred from the operations.
inline testing::AssertionResult check_history(const std::string& history,
                                              const std::string& property = "") {
  const std::string asked = property.empty() ? "" : " --property " + shell_word(property);
  return run_verb("check " + shell_word(history) + asked);
}

}  // namespace ordain
