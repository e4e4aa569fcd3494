// An invariant for the proposers of single-decree Paxos and of Fast Paxos.
#pragma once

namespace ordain {
struct Protocol;
}

namespace ordain::paxos {

void add_ballot_check(Protocol& protocol);  // in registration.cc

}  // namespace ordain::paxos
