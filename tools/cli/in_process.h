// The part of <ordain/gtest.h> that does not depend on GoogleTest: it calls the API and formats the
// outcome as the program does.
#pragma once

#include <ordain/api.h>

#include <string>
#include <vector>

namespace ordain::gtest {

struct SimulationOptions {
  std::vector<std::string> settings{};  // as for --set: "/nodes=5"
  std::vector<std::string> inputs{};    // as for --input
  std::string program{};  // that calls ordain::program(), for the commands in failure messages
};

namespace detail {

struct Findings {
  api::Status status{};
  std::vector<Violation> violations;
  bool conclusive = true;  // false: finding no violation proves nothing
  std::string report;
};

template <class Outcome>
struct Reported {
  Outcome outcome;
  Findings findings;
};

class Runner {
 public:
  Runner(Registration more, const std::string& path, SimulationOptions options);

  const Registry& registry() const { return registry_; }
  const Scenario& scenario() const { return scenario_; }

  Reported<api::RunOutcome> run(const api::RunOptions& options) const;
  Reported<api::RunOutcome> run_token(const std::string& token, api::RunOptions options) const;
  Reported<api::SeedsOutcome> run_seeds(api::Seeds seeds) const;
  Reported<api::FuzzOutcome> fuzz(const api::FuzzOptions& options) const;
  Reported<api::ExploreOutcome> explore(const api::ExploreOptions& options) const;
  Reported<api::ReplayOutcome> replay(api::ReplayOptions options) const;

 private:
  std::string command(const std::string& subcommand) const;
  std::string footer(const std::string& call) const;

  Registry registry_;
  std::string path_;
  SimulationOptions options_;
  Scenario scenario_;
};

Reported<api::Judgement> check_history(const api::CheckRequest& request);

}  // namespace detail
}  // namespace ordain::gtest
