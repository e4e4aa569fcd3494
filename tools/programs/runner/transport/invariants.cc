// The invariants of a connection, and those between a stack's sockets and its indexes.
#include "sim/core/machine_assert.h"
#include "tools/programs/runner/transport/stack.h"

namespace ordain::runner::transport {

void Connection::check_invariants() const {
  MACHINE_ASSERT(!early_.empty() || early_bytes_ == 0);
  if (state_ == State::unconnected || state_ == State::closed) return;
  MACHINE_ASSERT(first_ <= acknowledged_ && acknowledged_ <= sent_);
  MACHINE_ASSERT(sent_ <= written_ + (has_stopped_writing_ ? 1 : 0));
  if (is_in_handshake()) return MACHINE_ASSERT(outgoing_.empty() && incoming_.empty());
  MACHINE_ASSERT(outgoing_.size() == written_ - std::min(acknowledged_, written_));
  MACHINE_ASSERT(incoming_.size() < received_ - peer_first_);
}

void Stack::check_invariants() const {
  MACHINE_ASSERT(unrouted_.empty());
  size_t timers = 0;
  for (const auto& [id, socket] : sockets_) {
    socket.connection.check_invariants();
    MACHINE_ASSERT(socket.datagrams.empty() == (socket.datagram_bytes == 0));
    MACHINE_ASSERT(socket.backlog || (socket.half_open.empty() && socket.established.empty()));
    for (const SocketId child : socket.established) MACHINE_ASSERT(is_open(child));
    for (const SocketId child : socket.half_open) {
      MACHINE_ASSERT(is_open(child) && sockets_.at(child).listener == id);
    }
    if (socket.timer == kNoTimer) continue;
    MACHINE_ASSERT(timers_.contains(std::pair(socket.timer, id)));
    ++timers;
  }
  MACHINE_ASSERT(timers == timers_.size());
  for (const auto& [port, id] : ports_) {
    MACHINE_ASSERT(sockets_.contains(id) && sockets_.at(id).local.port == port);
  }
  for (const auto& receiver : receivers_) MACHINE_ASSERT(ports_.contains(receiver));
  for (const auto& [ends, id] : connections_) {
    MACHINE_ASSERT(sockets_.contains(id));
    MACHINE_ASSERT(sockets_.at(id).local == ends.first && sockets_.at(id).peer == ends.second);
  }
}

}  // namespace ordain::runner::transport
