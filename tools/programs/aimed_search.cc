#include "tools/programs/aimed_search.h"

#include "sim/explore/campaign/campaign.h"
#include "sim/explore/strategy/strategy.h"

namespace ordain::programs {

std::string strategy_of_test(const Scenario& scenario) {
  const Value* from = scenario.tree.at_pointer("/config/aim_from");
  return from != nullptr && !from->is(Value::Kind::null) ? kDefaultStrategy : "random";
}

}  // namespace ordain::programs
