// Reads the machine's names and draws the owner's token for a server that starts here.
#pragma once

#include <string>
#include <vector>

#include "tools/explorer/server/guard.h"

namespace ordain::explorer {

// Throws InputError if the system gives no random bytes.
Access access_of_this_machine(const std::vector<std::string>& allowed_hosts);

}  // namespace ordain::explorer
