// Calls that create, name, connect and shut down simulated sockets.
#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

constexpr int kSocketFlags = SOCK_NONBLOCK | SOCK_CLOEXEC;
constexpr uint32_t kLongestBacklog = 4'096;  // somaxconn

long create_placeholder(Call& call, int flags) {
  return call.tracee.call(SYS_socket, {AF_UNIX, uint64_t(SOCK_DGRAM | flags), 0});
}

Place place_of_socket(Call& call, const std::string& path) {
  return resolve(call, AT_FDCWD, call.tracee.stage(path), Links::follow);
}

// For engine 0.7, a named AF_UNIX socket is a TCP socket at an address of its own.
Outcome bind_unix_name(const SocketCall& socket, const std::string& name) {
  Call& call = socket.call;
  if (socket.socket().local.port != 0) return call.answer(-EINVAL);
  std::string key = name;
  if (!name.starts_with('\0')) {
    const Place place = place_of_socket(call, name);
    if (place.area != Place::Area::own && place.area != Place::Area::borrowed && place.error == 0) {
      return call.refuse(EROFS, place.path, "a node can change only its own folder");
    }
    if (place.error != 0) return call.answer(-place.error);
    const std::string real = call.machine.folder.real_path(place.inner);
    const long result = or_errno(mknod(real.c_str(), S_IFSOCK | S_IRWXU, 0));
    if (result < 0) return call.answer(result == -EEXIST ? -EADDRINUSE : result);
    call.machine.folder.note_created(real, call.machine.clock.wall());
    call.machine.note_growth({.entries = 1});
    key = place.inner;
  } else if (socket.network.unix_names.contains(key)) {
    return call.answer(-EADDRINUSE);
  }
  socket.network.unix_names[key] = socket.id;
  socket.open.name = name;
  return call.answer(socket.stack.bind(socket.id, {transport::kUnixDomain}));
}

Outcome connect_unix_name(const SocketCall& socket, const std::string& name) {
  Call& call = socket.call;
  std::string key = name;
  if (!name.starts_with('\0')) {
    const Place place = place_of_socket(call, name);
    if (place.area != Place::Area::own || !place.exists) return call.answer(-ENOENT);
    key = place.inner;
  }
  const auto found = socket.network.unix_names.find(key);
  if (found == socket.network.unix_names.end()) return call.answer(-ECONNREFUSED);
  const transport::Endpoint peer = socket.stack.socket(found->second).local;
  int result = socket.stack.connect(socket.id, peer);
  if (result == -EINPROGRESS) result = socket.stack.connect(socket.id, peer);
  if (result == 0) socket.open.peer_name = socket.network.sockets.at(found->second).name;
  if (result != -EALREADY) return call.answer(result);
  if (socket.may_wait(0)) return socket.wait(POLLOUT);
  socket.stack.disconnect(socket.id);  // the listener's queue is full
  return call.answer_idle(-EAGAIN);
}

}  // namespace

Outcome create_socket(Call& call) {
  constexpr int kMultipathTcp = 262;  // programs fall back to TCP
  const int family = call.integer(0), flags = call.integer(1) & kSocketFlags;
  const int type = call.integer(1) & ~kSocketFlags, protocol = call.integer(2);
  const bool is_emulated = call.machine.has(quirk::emulated_local_sockets);
  if (family == AF_UNIX && (type != SOCK_STREAM || !is_emulated)) return call.pass();
  if (family == AF_NETLINK && protocol == NETLINK_SOCK_DIAG) {
    return call.refuse_quietly(EPROTONOSUPPORT, "NETLINK_SOCK_DIAG");  // `ss` then reads /proc/net
  }
  if (family == AF_INET || family == AF_INET6) {
    if (protocol == kMultipathTcp) return call.answer(-EPROTONOSUPPORT);
    const bool is_tcp = type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP);
    const bool is_udp = type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP);
    if (!is_tcp && !is_udp) {
      return call.refuse(EPROTONOSUPPORT,
                         "type " + std::to_string(type) + ", protocol " + std::to_string(protocol),
                         "only TCP and UDP are simulated");
    }
  } else if (family != AF_UNIX && (family != AF_NETLINK || protocol != NETLINK_ROUTE)) {
    return call.refuse(EAFNOSUPPORT, "family " + std::to_string(family),
                       "only TCP and UDP are simulated");
  }
  const long number = create_placeholder(call, flags);
  if (number < 0) return call.answer(number);
  Network& network = *call.machine.network;
  const EmulatedId id =
      network.stack.open(type == SOCK_STREAM ? transport::Protocol::tcp : transport::Protocol::udp);
  network.sockets[id] = {family, (flags & SOCK_NONBLOCK) == 0};
  network.stack.set_wildcard(id, SocketCall(call, id).wildcard());
  call.process.emulated[static_cast<int>(number)] = id;
  return call.answer(number);
}

Outcome bind_socket(const SocketCall& socket) {
  Call& call = socket.call;
  if (socket.open.family == AF_NETLINK) return call.answer(0);
  const Address address = socket.read_address(call.arguments[1], call.arguments[2]);
  if (address.error != 0) return call.answer(-address.error);
  if (address.family == AF_UNIX) return bind_unix_name(socket, address.name);
  return call.answer(socket.stack.bind(socket.id, address.endpoint));
}

Outcome connect_socket(const SocketCall& socket) {
  Call& call = socket.call;
  if (socket.open.family == AF_NETLINK) return call.answer(0);
  const Address address = socket.read_address(call.arguments[1], call.arguments[2]);
  if (address.error == EAFNOSUPPORT && address.family == AF_UNSPEC) {
    socket.stack.disconnect(socket.id);
    return call.answer(0);
  }
  if (address.error != 0) return call.answer(-address.error);
  if (address.family == AF_UNIX) return connect_unix_name(socket, address.name);
  // Programs connect a UDP socket to any address, and send nothing, to learn their own.
  const bool needs_route =
      socket.socket().is_stream() || address.endpoint.address == transport::kNowhere;
  if (needs_route && !socket.network.reaches(address.endpoint.address)) {
    return socket.refuse_route(address.endpoint);
  }
  socket.report_ambiguous_port(address.endpoint);
  int result = socket.stack.connect(socket.id, address.endpoint);
  if (!socket.may_wait(0)) {
    return result == -EALREADY ? call.answer_idle(result) : call.answer(result);
  }
  if (result == -EINPROGRESS) result = socket.stack.connect(socket.id, address.endpoint);
  if (result == -EALREADY) return socket.wait(POLLOUT, 0, EINPROGRESS);
  // A loop that waits for a local listener must let time pass.
  return result == -ECONNREFUSED ? call.answer_idle(result) : call.answer(result);
}

Outcome accept_connection(const SocketCall& listener) {
  Call& call = listener.call;
  const int flags = call.number == SYS_accept4 ? call.integer(3) : 0;
  if ((flags & ~kSocketFlags) != 0) return call.answer(-EINVAL);
  if (listener.socket().established.empty()) {
    const long error = listener.stack.accept(listener.id);
    if (error != -EAGAIN) return call.answer(error);
    return listener.may_wait(0) ? listener.wait(POLLIN) : call.answer_idle(error);
  }
  const long number = create_placeholder(call, flags);
  if (number < 0) return call.answer(number);
  const auto id = static_cast<EmulatedId>(listener.stack.accept(listener.id));
  OpenSocket& accepted = listener.network.sockets[id] = listener.open;
  accepted.is_blocking = (flags & SOCK_NONBLOCK) == 0;
  call.process.emulated[static_cast<int>(number)] = id;
  if (call.arguments[1] != 0) {
    listener.store_address(listener.encode(listener.stack.socket(id).peer, ""), call.arguments[1],
                           call.arguments[2]);
  }
  return call.answer(number);
}

Outcome report_name(const SocketCall& socket) {
  Call& call = socket.call;
  const transport::Socket& state = socket.socket();
  std::string address;
  if (call.number == SYS_getsockname) {
    const transport::Endpoint netlink{static_cast<uint32_t>(call.process.id)};
    address =
        socket.encode(socket.open.family == AF_NETLINK ? netlink : state.local, socket.open.name);
  } else {
    const bool has_peer = state.is_stream()
                              ? state.connection.state() == transport::Connection::State::open &&
                                    !state.connection.is_finished()
                              : state.peer.port != 0;
    if (!has_peer) return call.answer(-ENOTCONN);
    address = socket.encode(state.peer, socket.open.peer_name);
  }
  return call.answer(socket.store_address(address, call.arguments[1], call.arguments[2]));
}

Outcome start_listening(const SocketCall& socket) {
  const uint32_t backlog = std::min<uint32_t>(socket.call.arguments[1], kLongestBacklog);
  return socket.call.answer(socket.stack.listen(socket.id, backlog));
}

Outcome shut_down(const SocketCall& socket) {
  return socket.call.answer(socket.stack.shutdown(socket.id, socket.call.integer(1)));
}

}  // namespace ordain::runner
