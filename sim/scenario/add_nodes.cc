#include "sim/scenario/add_nodes.h"

#include "sim/base/error.h"

namespace ordain::detail {

void reject_shared_config(const std::string& mutant) {
  throw InputError(mutant, Problem{"", "this mutant cannot be enabled in a shared Config", "",
                                   "give the nodes their Config by value, or pass it to "
                                   "enable_mutants() before you share it"});
}

void enable_mutants_in(const std::vector<std::unique_ptr<NodeTable>>& tables,
                       const std::string& protocol, const std::vector<std::string>& enabled) {
  for (const auto& table : tables) {
    if (table->enable_mutants != nullptr) table->enable_mutants(*table, protocol, enabled);
  }
}

}  // namespace ordain::detail
