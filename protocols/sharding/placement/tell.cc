#include "protocols/sharding/placement/tell.h"

#include "protocols/sharding/placement/facts.h"
#include "sim/check/by_node.h"

namespace ordain::placement {
namespace {

std::string number(uint64_t value) { return std::to_string(value); }

// 141 as "1.41".
std::string hundredths(uint64_t value) {
  const std::string rest = number(value % 100);
  return number(value / 100) + (rest.size() < 2 ? ".0" : ".") + rest;
}

std::string tell_placed(const Placed& placed) {
  std::string moved = placed.moved == 0 ? "" : number(placed.moved) + " moved";
  if (placed.needless > 0) moved += " (" + number(placed.needless) + " needlessly)";
  const std::string method(enum_name(placed.method));
  return "tries " + (method == "remainder" ? "modulo hashing" : method) + ": " + moved +
         (moved.empty() ? "" : ", ") + "max load " + number(placed.most) + ", " +
         hundredths(placed.steps) + " steps/lookup";
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<Placed>()) return tell_placed(fact.as<Placed>());
  if (fact.is<Left>()) return "removes server " + name_of(fact.as<Left>().node);
  if (fact.is<Joined>()) {
    const auto joined = fact.as<Joined>();
    if (joined.change == 0) return "";
    return "adds server " + name_of(joined.node) + " with " + number(joined.tokens) +
           (joined.tokens == 1 ? " token" : " tokens");
  }
  if (fact.is<Requested>()) {
    const auto requested = fact.as<Requested>();
    return "places " + number(requested.requests) + " requests on " + number(requested.servers) +
           " servers; mean load " + number(requested.requests / requested.servers);
  }
  return "";
}

}  // namespace ordain::placement
