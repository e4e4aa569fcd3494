// Asks Linux who is at the other end of a TCP connection. See sock_diag(7).
#pragma once

namespace ordain::explorer {

// Returns whether a process with this process's user id holds the peer of the connected socket.
// That is false for another machine, and for a peer that has already closed its end.
bool is_peer_this_user(int connection);

}  // namespace ordain::explorer
