#include <ordain/kv.h>

#include "protocols/kv/client.h"

namespace ordain::kv {

void add_clients(Protocol& protocol, Workloads offered) {
  ordain::add_clients<Client>(protocol, {}, client_config);
  if (offered == Workloads::all) {
    // The state machine's own mutants need the protocol's help, so they are left out.
    const size_t own_mutants = protocol.mutants.size();
    add_machine(protocol, protocol.name);
    protocol.mutants.resize(own_mutants);
    return;
  }
  protocol.workloads = workloads();
  for (PropertyEntry& entry : properties()) protocol.properties.push_back(std::move(entry));
}

}  // namespace ordain::kv
