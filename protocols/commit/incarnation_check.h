// An invariant for the bundled protocols whose servers contain a Site. It is not part of family(),
// which also serves protocols with sites of their own.
#pragma once

namespace ordain {
struct Protocol;
}

namespace ordain::commit {

void add_incarnation_check(Protocol& protocol);  // in registration.cc

}  // namespace ordain::commit
