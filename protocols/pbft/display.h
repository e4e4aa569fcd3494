// How reports and the explorer show requests and a replica's log.
#pragma once

#include "protocols/pbft/replica.h"

namespace ordain::bundled_pbft {

// Returns "put k0 = 7".
std::string request_text(const kv::Command& command);

// For declare_log(). It counts votes as a replica without mutants does.
std::vector<LogSlot> shown_log(const Replica& replica, const ClusterPlan& plan);

}  // namespace ordain::bundled_pbft
