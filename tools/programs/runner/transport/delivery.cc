// The half of Stack that moves packets and runs timers.
#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <tuple>

#include "sim/core/machine_assert.h"
#include "sim/core/remote_loopback.h"
#include "tools/programs/runner/transport/stack.h"

namespace ordain::runner::transport {
namespace {

constexpr int64_t kLingerTime = 60 * kSecond;
constexpr size_t kMostLingering = 4'096, kMostHalfOpen = 4'096;
constexpr uint64_t kLargestSequence = uint64_t{1} << 62;  // sums of such numbers cannot wrap

bool has_full_backlog(const Socket& listener) {
  return listener.established.size() > listener.backlog.value_or(0);
}

short events_of_socket(const Socket& socket) {
  if (socket.backlog) return socket.established.empty() ? 0 : POLLIN;
  if (socket.is_stream()) return socket.connection.events();
  int events = POLLOUT | (socket.datagram_error != 0 ? POLLERR : 0);
  if (!socket.datagrams.empty()) events |= POLLIN;
  if (socket.has_stopped_reading) events |= POLLIN | POLLRDHUP;
  if (socket.has_stopped_reading && socket.has_stopped_writing) events |= POLLHUP;
  return static_cast<short>(events);
}

}  // namespace

void Stack::advance(int64_t now, int64_t wall, const std::vector<Packet>& packets) {
  now_ = now;
  wall_ = wall;
  end_lingering();
  for (const Packet& packet : packets) {
    const bool is_possible = machine_of(packet.to) == address_ && !owns(packet.from) &&
                             packet.data.size() <= kLargestSegment &&
                             std::max(packet.sequence, packet.acknowledged) < kLargestSequence;
    if (is_possible) deliver(packet);
  }
  std::vector<SocketId> due;
  for (auto timer = timers_.begin(); timer != timers_.end() && timer->first <= now; ++timer) {
    due.push_back(timer->second);
  }
  for (const SocketId id : due) {
    sockets_.at(id).connection.fire_timers(now, unrouted_);
    update(id);
  }
  route();
}

void Stack::end_lingering() {
  const size_t most = std::min(kMostLingering, loopback_.ephemeral_ports() / 2);
  for (; !lingering_.empty(); lingering_.pop_front()) {
    const auto [end, id] = lingering_.front();
    if (end > now_ && lingering_.size() <= most) break;
    if (sockets_.contains(id)) erase(id);
  }
}

std::vector<LingeringPort> Stack::lingering_ports() const {
  std::vector<LingeringPort> ports;  // the latest first
  std::set<std::tuple<Endpoint, bool, bool>> seen;
  const auto add = [&](const Socket& socket, int64_t until) {
    const SocketOptions& options = socket.connection.options;
    if (socket.local.address == kUnixDomain || until <= now_) return;
    if (!seen.insert({socket.local, options.reuses_address, options.reuses_port}).second) return;
    ports.push_back({socket.local.address, socket.local.port, options.reuses_address,
                     options.reuses_port, until});
  };
  for (const auto& [id, socket] : sockets_) {
    const bool is_on_the_way = socket.is_closed && !socket.is_lingering;
    if (is_on_the_way && socket.connection.ends_in_time_wait()) add(socket, now_ + kLingerTime);
  }
  for (auto entry = lingering_.rbegin(); entry != lingering_.rend(); ++entry) {
    if (sockets_.contains(entry->second)) add(sockets_.at(entry->second), entry->first);
  }
  return {ports.rbegin(), ports.rend()};
}

void Stack::inherit(const std::vector<LingeringPort>& ports) {
  MACHINE_ASSERT(sockets_.empty());
  for (const LingeringPort& port : ports) {
    const SocketId id = open(Protocol::tcp);
    Socket& socket = sockets_.at(id);
    socket.local = {port.address, port.port};
    socket.connection.options.reuses_address = port.reuses_address;
    socket.connection.options.reuses_port = port.reuses_port;
    socket.is_closed = socket.is_lingering = true;
    ports_.insert({port.port, id});
    lingering_.emplace_back(port.until, id);
  }
}

std::vector<Packet> Stack::take_packets(Flush what) {
  for (const SocketId id : unflushed_) {
    const auto found = sockets_.find(id);
    if (found == sockets_.end()) continue;
    Socket& socket = found->second;
    socket.connection.flush(what, now_, unrouted_);
    socket.is_unflushed = what != Flush::all;
    set_timer(id, socket.connection.deadline());
  }
  if (what == Flush::all) unflushed_.clear();
  route();
  return std::exchange(outbox_, {});
}

int64_t Stack::deadline() const { return timers_.empty() ? kNoTimer : timers_.begin()->first; }

void Stack::deliver(const Packet& packet) {
  const Endpoint from{packet.from, packet.from_port}, to{packet.to, packet.to_port};
  if (packet.kind == PacketKind::datagram || packet.kind == PacketKind::unreachable) {
    if (const SocketId id = find_receiver(Protocol::udp, packet)) {
      const Endpoint sender{address_as_seen(from.address), from.port};
      if (packet.kind == PacketKind::datagram)
        return enqueue(id, {sender, address_as_seen(to.address), packet.data});
      Socket& socket = sockets_.at(id);
      if (socket.peer == sender) socket.datagram_error = ECONNREFUSED;
      return note_events(socket);
    }
  } else if (const auto known = connections_.find({to, from}); known != connections_.end()) {
    const SocketId id = known->second;
    const Socket& socket = sockets_.at(id);
    const bool is_replaced = packet.kind == PacketKind::syn && socket.connection.is_finished() &&
                             !socket.connection.began_with(packet);
    if (!is_replaced) return deliver_segment(id, packet);
    forget_connection(id);
  }
  const SocketId listener =
      packet.kind == PacketKind::syn ? find_receiver(Protocol::tcp, packet) : 0;
  if (listener != 0) return answer_syn(listener, packet);
  if (std::optional<Packet> refusal = refusal_of(packet)) unrouted_.push_back(std::move(*refusal));
}

void Stack::deliver_segment(SocketId id, const Packet& packet) {
  Socket& socket = sockets_.at(id);
  Socket* listener = socket.listener != 0 ? &sockets_.at(socket.listener) : nullptr;
  if (listener != nullptr && has_full_backlog(*listener) && packet.kind != PacketKind::reset)
    return;
  const size_t unread = socket.connection.unread().size();
  const bool was_connecting = socket.connection.state() == Connection::State::connecting;
  socket.connection.receive(packet, now_, unrouted_);
  if (was_connecting && socket.connection.state() != Connection::State::connecting &&
      packet.kind != PacketKind::host_unreachable)
    notes_.add_connection(socket.peer, packet.kind != PacketKind::reset);
  if (socket.connection.unread().size() > unread) socket.readable_at = next_stamp();
  if (listener != nullptr && socket.connection.state() == Connection::State::open) {
    socket.listener = 0;
    listener->half_open.erase(id);
    listener->established.push_back(id);
    listener->readable_at = next_stamp();
    note_events(*listener);
  }
  update(id);
}

// Like Linux, a listener with a full queue stays silent, and the peer tries again.
void Stack::answer_syn(SocketId listener, const Packet& syn) {
  Socket& parent = sockets_.at(listener);
  if (has_full_backlog(parent) || parent.half_open.size() >= kMostHalfOpen) return;
  const SocketId id = open(Protocol::tcp, parent.bound.address);
  Socket& socket = sockets_.at(id);
  socket.local = {syn.to, syn.to_port};
  socket.peer = {syn.from, syn.from_port};
  socket.listener = listener;
  socket.connection.options = parent.connection.options;
  socket.connection.accept(syn, draw() >> 32, now_);
  if (varies_segments_) socket.connection.vary_segments();
  parent.half_open.insert(id);
  ports_.insert({syn.to_port, id});
  connections_[{socket.local, socket.peer}] = id;
  update(id);
}

// The most specific socket wins. Sockets with SO_REUSEPORT share the peers; otherwise the newest
// gets all. Returns 0 if there is none.
SocketId Stack::find_receiver(Protocol protocol, const Packet& packet) const {
  std::vector<SocketId> best;
  int best_rank = 0;
  const uint32_t to = address_as_seen(packet.to);
  const Endpoint from{address_as_seen(packet.from), packet.from_port};
  // On a single machine, every host name would lead to 127.0.0.1.
  const bool is_by_name = loopback_.is_shared() && protocol == Protocol::tcp && to == address_;
  for (auto user = receivers_.lower_bound({packet.to_port, 0});
       user != receivers_.end() && user->first == packet.to_port; ++user) {
    const Socket& socket = sockets_.at(user->second);
    const bool is_connected = socket.peer.port != 0;
    const uint32_t bound = socket.local.address;
    if (socket.protocol != protocol || (is_connected && socket.peer != from)) continue;
    if (!covers(bound, to) && !(is_by_name && bound == kLoopback4)) continue;
    const int rank = is_connected ? 3 : bound == to ? 2 : is_wildcard(bound) ? 1 : 0;
    if (rank < best_rank) continue;
    if (rank > best_rank || !socket.connection.options.reuses_port) best.clear();
    best_rank = rank;
    best.push_back(user->second);
  }
  uint64_t peer = packet.from + packet.from_port;
  if (peer_key_) peer = SplitMix(*peer_key_ ^ peer).next();
  return best.empty() ? 0 : best[peer % best.size()];
}

// Follows every change to a socket, and may erase it.
void Stack::update(SocketId id) {
  Socket& socket = sockets_.at(id);
  Connection& connection = socket.connection;
  connection.check_invariants();
  if (connection.is_local()) {
    connection.flush(Flush::all, now_, unrouted_);
    set_timer(id, connection.deadline());
  } else if (!std::exchange(socket.is_unflushed, true)) {
    unflushed_.push_back(id);
  }
  note_events(socket);
  if (connection.state() == Connection::State::closed) {
    socket.is_closed || socket.listener != 0 ? erase(id) : forget_connection(id);
  } else if (socket.is_closed && connection.has_delivered_all() && !socket.is_lingering) {
    socket.is_lingering = true;
    lingering_.emplace_back(now_ + kLingerTime, id);
  }
}

void Stack::settle(SocketId id) {
  update(id);
  route();
}

void Stack::route() {
  while (!unrouted_.empty()) {
    for (Packet& packet : std::exchange(unrouted_, {})) {
      owns(packet.to) ? deliver(packet) : outbox_.push_back(std::move(packet));
    }
  }
}

void Stack::note_events(Socket& socket) {
  const short events = events_of_socket(socket);
  const int risen = events & ~std::exchange(socket.events, events);
  if ((risen & ~POLLOUT) != 0) socket.readable_at = next_stamp();
  if ((risen & ~POLLIN) != 0) socket.writable_at = next_stamp();
}

void Stack::set_timer(SocketId id, int64_t at) {
  int64_t& timer = sockets_.at(id).timer;
  if (timer == at) return;
  timers_.erase({std::exchange(timer, at), id});
  if (at != kNoTimer) timers_.insert({at, id});
}

void Stack::forget_connection(SocketId id) {
  const Socket& socket = sockets_.at(id);
  const auto known = connections_.find({socket.local, socket.peer});
  if (known != connections_.end() && known->second == id) connections_.erase(known);
}

void Stack::erase(SocketId id) {
  const Socket& socket = sockets_.at(id);
  forget_connection(id);
  set_timer(id, kNoTimer);
  ports_.erase({socket.local.port, id});
  receivers_.erase({socket.local.port, id});
  if (socket.listener != 0) sockets_.at(socket.listener).half_open.erase(id);
  sockets_.erase(id);
}

}  // namespace ordain::runner::transport
