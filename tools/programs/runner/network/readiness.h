// The events of simulated sockets, and the part of epoll that watches them.
#pragma once

#include <vector>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Returns the events of a socket, or POLLIN for an epoll instance with a simulated event.
short emulated_events(const Network& network, EmulatedId id);
bool has_ready_socket(const Machine& machine, const std::vector<WatchedSocket>& sockets);

Outcome control_epoll(Call& call);
// Answers epoll_wait with the instance's simulated and real events. Requires a simulated one.
Outcome report_epoll_events(Call& call, EmulatedId id);

}  // namespace ordain::runner
