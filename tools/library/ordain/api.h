// Everything that the `ordain` program does, as functions that return values.
//
//   ordain::Registry registry;
//   my::register_protocol(registry);
//   const ordain::Scenario scenario = ordain::api::load(registry, "crashes.json");
//   const ordain::api::RunOutcome run = ordain::api::run(registry, scenario, {.seed = 7});
//   if (const ordain::Violation* violation = run.violation()) std::cout << violation->reason;
//
// builtin_registry() returns the bundled protocols; copy it to add your own. A registry must
// outlive the calls that use it.
//
// No function prints to stdout, ends the process or handles Ctrl-C. Invalid input throws
// InputError. Warnings about files go to the `warn` of a Control or of LoadOptions, by default to
// set_warning_handler(), or else to stderr. Functions that neither read nor write files may be
// called from several threads at once.
#pragma once

#include <ordain/check.h>
#include <ordain/compare.h>
#include <ordain/control.h>
#include <ordain/explore.h>
#include <ordain/fuzz.h>
#include <ordain/load.h>
#include <ordain/replay.h>
#include <ordain/run.h>
#include <ordain/sweep.h>

#include "protocols/builtin.h"

// The tests of real programs, as in `ordain test`. Call these functions while the process has only
// one thread. Without ORDAIN_WHOLE, a build has them if ORDAIN_PROTOCOLS lists "cluster".
namespace ordain::api {

// A Maelstrom node, as for --bin.
struct ProgramTest {
  std::string bin{};
  std::vector<std::string> arguments{};
  std::string workload = "lin-kv";
  std::optional<uint32_t> nodes{};
  std::optional<uint32_t> rate{};          // requests per second
  std::vector<std::string> environment{};  // "NAME=VALUE"
};

// Real servers and their clients, as for --cluster.
struct ClusterTest {
  std::string file{};
  std::vector<std::string> variables{};  // "NAME=VALUE"
};

// An empty member has the cluster file's value, or else the command line's default.
struct TestSetup {
  std::vector<std::string> nemesis{};  // such as {"partition", "kill"}, or {"none"}
  std::optional<Duration> time_limit{};
  std::optional<Duration> nemesis_interval{};
  std::optional<Duration> latency{};
  std::optional<uint32_t> clients{};
  std::vector<std::string> settings{};  // as for --set: "/network/loss=5%"
  Control control{};
};

// The registry runs the test's programs. Pass it to run_tests(), run(), load(), replay() or
// shrink().
struct PreparedTest {
  Registry registry;
  Scenario scenario;
};

// Returns "" if this machine can run programs. Otherwise the next two functions throw.
std::string why_programs_cannot_run();

// Both start the programs once, to measure their start-up. The second one first fetches the file's
// packages and runs its build. They throw InputError and Interrupted.
PreparedTest prepare_program_test(const ProgramTest& program, const TestSetup& setup = {});
PreparedTest prepare_cluster_test(const ClusterTest& cluster, const TestSetup& setup = {});

struct TestRuns {
  uint64_t runs = 1;
  std::optional<uint64_t> first_seed{};  // default: the scenario's
  bool until_failure = false;
  bool verify = false;    // checks the determinism of passing runs too
  ReproOptions repros{};  // its workers also do the runs, with at least ten minutes for each
  Control control{};
  Duration time{};  // a limit in real time; with one, `runs` may be 0 for as many as fit
  const RunWatch* first_run = nullptr;  // as in CampaignOptions
};

// Runs seeds as `ordain test --runs` does, and verifies, shrinks and saves their failures. Throws
// InputError.
FuzzOutcome run_tests(const Registry& registry, const Scenario& scenario,
                      const TestRuns& options = {});

}  // namespace ordain::api
