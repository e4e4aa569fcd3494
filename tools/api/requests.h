// The forms of load() and fuzz() that take a whole request, and a request's command line.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/request/request.h"

namespace ordain::api {

struct FuzzOptions;
struct FuzzOutcome;

// The scenarios that a campaign adds to a system's main swarm. A saved campaign keeps its own.
struct SystemScope {
  bool further_swarms = false;
  bool mutant_scenario = false;
  bool has_random_seed = false;  // if so, a saved campaign also keeps its first seed
};

// `inputs` are the values of --input.
Scenario load_request(const Registry& registry, const std::string& path,
                      const ScenarioRequest& request, const std::vector<std::string>& inputs = {});
FuzzOutcome fuzz_request(const Registry& registry, const std::vector<std::string>& paths,
                         const ScenarioRequest& request, const std::vector<std::string>& inputs,
                         const FuzzOptions& options, SystemScope scope = {});

// Returns the options that repeat the request, each followed by its value.
std::vector<std::string> request_arguments(const ScenarioRequest& request);
// Returns them quoted for a shell, each with a space before it.
std::string request_words(const ScenarioRequest& request);

}  // namespace ordain::api
