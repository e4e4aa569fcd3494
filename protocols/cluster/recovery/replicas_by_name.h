// Only for quirk::recovery_by_function: the verdicts of saved runs depend on this guess.
#pragma once

#include <string>

#include "protocols/cluster/layout.h"

namespace ordain::cluster {

// Returns whether `other` has the named server's role, its port, or its program in a Procfile.
bool is_replica_by_name(const Layout& layout, const ServerLayout& other, const std::string& server);

}  // namespace ordain::cluster
