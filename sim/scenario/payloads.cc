#include "sim/scenario/payloads.h"

#include <map>
#include <typeindex>

#include "sim/core/output.h"
#include "sim/core/transaction.h"
#include "sim/scenario/mixed_nodes.h"

namespace ordain {
namespace {

std::map<std::type_index, ListPayloads>& lists() {  // by table
  static std::map<std::type_index, ListPayloads> all;
  return all;
}

}  // namespace

NotedPayloads::NotedPayloads(const std::type_info& table, ListPayloads list) {
  lists()[table] = list;
}

// Commands of any store may carry a transaction, and any job may leave files.
Catalogue payloads_of(const Cast& cast) {
  Catalogue out;
  uint32_t nodes = 0;
  for (const auto& table : cast.tables) {
    const auto* mixed = dynamic_cast<const MixedNodes*>(table.get());
    const NodeTable& of = mixed != nullptr ? mixed->common() : *table;
    const auto found = lists().find(typeid(of));
    if (found == lists().end()) {
      throw InternalError("what a " + std::string(of.kind()) +
                          " says cannot be read from bytes: its protocol does not use add_nodes");
    }
    found->second(out);
    nodes += of.size();
  }
  out.add<Transaction>().add<Output>();
  out.set_nodes(nodes);
  return out;
}

}  // namespace ordain
