// A campaign as JUnit XML, which CI systems read: a test suite a scenario, a test case a property.
// One that no run had an occasion to judge (a probe that was never hit) is skipped, not passed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

struct JunitCase {
  std::string name;
  std::string failure;  // "" when there is none
  std::string details;
  std::string skipped;  // why; "" when it was checked
};

struct JunitSuite {
  std::string name;
  std::string file;
  std::vector<JunitCase> cases;
};

// Returns a case without failure for each property. `probes` counts the runs that reached each.
std::vector<JunitCase> property_cases(const Scenario& scenario, uint64_t runs,
                                      const std::map<std::string, uint64_t>& probes);

std::string junit_xml(const std::string& name, const std::vector<JunitSuite>& suites);

std::string junit_xml(const std::vector<CampaignScenario>& scenarios,
                      const CampaignOutcome& outcome);

}  // namespace ordain
