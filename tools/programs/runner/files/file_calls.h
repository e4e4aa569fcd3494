// Describes a program's file calls for the FileCallWatch.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Passes the call to `handle`, and reports it if it concerns the node's files.
Outcome handle_watched_call(Call& call, Outcome (*handle)(Call&));

}  // namespace ordain::runner
