// Raft's facts as sentences for a story.
#pragma once

#include <string>

#include "protocols/raft/admin.h"
#include "sim/core/fact.h"

namespace ordain::raft {

// What the reporting node did, as in "n3 ...": "is elected leader of term 2". Empty for facts that
// only a detailed story tells.
std::string tell(const FactEvent& event);
std::string tell_with_mutants(const FactEvent& event, const std::vector<std::string>& mutants);

// The rule behind it, for who sees Raft for the first time; empty for most.
std::string explain(const FactEvent& event);

// Describes a request by the first server that it names: "remove n3".
std::string tell_request(AdminCommand command, NodeId first);

}  // namespace ordain::raft
