#include "protocols/raft/properties/demands.h"

#include "sim/check/by_node.h"

namespace ordain::raft {

std::vector<const FactType*> LeaderStable::facts() const {
  if (!asks_for_progress()) return {};
  return Hears::facts();
}

void LeaderStable::on(const Elected&, const FactEvent& at, Report& report) {
  if (healed || ++elected <= most) return;
  report.violated(name(),
                  name_of(at.node) + " is leader number " + std::to_string(elected) +
                      ", but the scenario allows at most " + std::to_string(most),
                  at);
}

}  // namespace ordain::raft
