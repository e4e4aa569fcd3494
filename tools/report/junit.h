// A campaign as JUnit XML, which CI systems read: a test suite a scenario, a test case a property.
// One that no run had an occasion to judge (a probe that was never hit) is skipped, not passed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"
#include "sim/explore/campaign/conclude.h"

namespace ordain {

struct JunitCase {
  std::string name;
  std::string failure;  // "" when there is none
  std::string details;
  std::string skipped;       // why; "" when it was checked
  uint64_t fingerprint = 0;  // of its violation
};

struct JunitSuite {
  std::string name;
  std::string file;
  std::vector<JunitCase> cases;
  std::string output{}, errors{};
};

// Returns a case without failure for each property that applies. `probes` counts the runs that
// reached each.
std::vector<JunitCase> property_cases(const Registry& registry, const Scenario& scenario,
                                      uint64_t runs, const std::map<std::string, uint64_t>& probes);

// Returns a suite that has a failure exactly if the runs did not pass, so that a CI system shows no
// undecided run as a pass. `command` repeats a seed for which no repro is saved; a search has none.
JunitSuite junit_suite(const Registry& registry, const Scenario& scenario,
                       const Conclusion& conclusion, uint64_t runs,
                       const std::map<std::string, uint64_t>& probes,
                       const std::function<std::string(uint64_t seed)>& command = {});

// Adds a skipped case that names the runs which --time has abandoned, if there are any.
void add_unfinished_case(JunitSuite& suite, const std::vector<std::string>& seeds);

std::string junit_xml(const std::string& name, const std::vector<JunitSuite>& suites);

std::vector<JunitSuite> campaign_suites(const Registry& registry,
                                        const std::vector<CampaignScenario>& scenarios,
                                        const CampaignOutcome& outcome);

}  // namespace ordain
