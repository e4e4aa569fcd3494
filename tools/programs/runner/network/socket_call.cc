#include "tools/programs/runner/network/socket_call.h"

#include <arpa/inet.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cstddef>
#include <cstring>

#include "sim/core/dotted_address.h"
#include "tools/programs/runner/processes/signals.h"

namespace ordain::runner {
namespace {

uint32_t from_ipv4(uint32_t in_network_order) {
  const uint32_t address = ntohl(in_network_order);
  const bool is_reserved = address != transport::kAny4 && address < transport::kFirstIpv4;
  return is_reserved ? transport::kNowhere : address;
}

uint32_t from_ipv6(const in6_addr& address, uint32_t wildcard) {
  if (IN6_IS_ADDR_UNSPECIFIED(&address)) return wildcard;
  if (IN6_IS_ADDR_LOOPBACK(&address)) return transport::kLoopback6;
  const bool is_ipv4 = IN6_IS_ADDR_V4MAPPED(&address) && wildcard == transport::kAnyBoth;
  return is_ipv4 ? from_ipv4(address.s6_addr32[3]) : transport::kNowhere;
}

}  // namespace

SocketCall::SocketCall(Call& current, EmulatedId socket)
    : call(current),
      network(*current.machine.network),
      stack(network.stack),
      id(socket),
      open(network.sockets.at(socket)) {}

int SocketCall::option(int level, int name) const {
  const auto found = open.options.find({level, name});
  return found == open.options.end() ? 0 : found->second;
}

uint32_t SocketCall::wildcard() const {
  if (open.family == AF_UNIX) return transport::kUnixDomain;
  if (open.family != AF_INET6) return transport::kAny4;
  return option(IPPROTO_IPV6, IPV6_V6ONLY) != 0 ? transport::kAny6 : transport::kAnyBoth;
}

Address SocketCall::read_address(uint64_t at, uint64_t size) const {
  size = static_cast<uint32_t>(size);
  char bytes[sizeof(sockaddr_storage)] = {};
  if (size < sizeof(sa_family_t) || size > sizeof bytes) return {EINVAL};
  if (!call.tracee.read(at, bytes, size)) return {EFAULT};
  sockaddr_in four{};
  std::memcpy(&four, bytes, sizeof four);
  const int family = four.sin_family;
  const uint16_t port = ntohs(four.sin_port);
  const bool may_be_ipv4 = wildcard() == transport::kAnyBoth && !socket().is_stream();
  if (family != open.family && !(family == AF_INET && may_be_ipv4)) return {EAFNOSUPPORT, family};
  if (family == AF_INET) {
    return {size < sizeof four ? EINVAL : 0, family, {from_ipv4(four.sin_addr.s_addr), port}};
  }
  if (family == AF_INET6) {
    sockaddr_in6 six{};
    std::memcpy(&six, bytes, sizeof six);
    const bool is_short = size < offsetof(sockaddr_in6, sin6_scope_id);
    return {is_short ? EINVAL : 0, family, {from_ipv6(six.sin6_addr, wildcard()), port}};
  }
  std::string name(bytes + sizeof(sa_family_t), size - sizeof(sa_family_t));
  if (!name.starts_with('\0')) name.resize(std::min(name.find('\0'), name.size()));
  return {name.empty() || size > sizeof(sockaddr_un) ? EINVAL : 0, family, {}, name};
}

std::string SocketCall::encode(transport::Endpoint endpoint, const std::string& name) const {
  if (open.family == AF_NETLINK) return bytes_of(sockaddr_nl{AF_NETLINK, 0, endpoint.address, 0});
  const uint32_t address = transport::address_as_seen(endpoint.address);
  const uint16_t port = endpoint.port;
  if (open.family == AF_INET) {
    return bytes_of(sockaddr_in{AF_INET, htons(port), {htonl(address)}, {}});
  }
  if (open.family == AF_UNIX) {
    const bool is_path = !name.empty() && name[0] != '\0';
    return bytes_of(sa_family_t{AF_UNIX}) + name + std::string(is_path ? 1 : 0, '\0');
  }
  sockaddr_in6 six{AF_INET6, htons(port), 0, {}, 0};
  if (address == transport::kLoopback6) six.sin6_addr = in6addr_loopback;
  if (address >= transport::kFirstIpv4) {
    six.sin6_addr.s6_addr32[2] = htonl(0xFFFF);
    six.sin6_addr.s6_addr32[3] = htonl(address);
  }
  return bytes_of(six);
}

int SocketCall::store_address(const std::string& address, uint64_t at, uint64_t size_at) const {
  const auto room = call.tracee.get<socklen_t>(size_at);
  const bool stored = call.tracee.write(at, std::string_view(address).substr(0, room)) &&
                      call.tracee.put(size_at, static_cast<socklen_t>(address.size()));
  return stored ? 0 : -EFAULT;
}

Outcome SocketCall::refuse_route(transport::Endpoint to) const {
  if (to.address == transport::kNowhere) {
    return call.refuse(ENETUNREACH, "", "nodes reach each other only by their IPv4 addresses");
  }
  return call.refuse(ENETUNREACH, dotted_address(to.address), "no node has this address");
}

void SocketCall::report_ambiguous_port(transport::Endpoint to) const {
  const std::vector<uint32_t> owners = stack.loopback().owners(to, !socket().is_stream());
  if (owners.size() < 2) return;
  const auto name = [&](uint32_t address) {
    const std::vector<HostEntry>& hosts = network.place->hosts;
    const auto has_address = [&](const HostEntry& host) { return host.address == address; };
    return std::find_if(hosts.begin(), hosts.end(), has_address)->name;
  };
  call.machine.refuse("localhost:" + std::to_string(to.port),
                      name(owners[0]) + " and " + name(owners[1]) +
                          " both have this port; use a node's name, or different ports");
}

bool SocketCall::may_wait(int flags) const {
  return open.is_blocking && (flags & MSG_DONTWAIT) == 0;
}

Outcome SocketCall::wait(short events, size_t done, int timeout_error) const {
  const int64_t timeout = events == POLLIN ? open.receive_timeout : open.send_timeout;
  const bool is_interrupted = call.waited && has_deliverable_signal(call.thread);
  if (call.has_timed_out() || is_interrupted) {
    if (done > 0) return call.answer(static_cast<long>(done));
    if (call.has_timed_out()) return call.answer(-timeout_error);
    return timeout != 0 ? call.answer(-EINTR) : call.interrupt();
  }
  Deadline deadline = timeout == 0 ? Deadline{} : call.machine.clock.after(timeout);
  if (call.waited) deadline = call.waited->deadline;
  call.thread.idle_calls = 0;
  call.thread.first_spin.reset();
  const WatchedSocket watched{id, static_cast<short>(events | POLLERR | POLLHUP), stack.stamp()};
  return call.park(
      {.what = Wait::For::files, .deadline = deadline, .sockets = {watched}, .transferred = done});
}

EmulatedId emulated_file(const Process& process, int number) {
  const auto found = process.emulated.find(number);
  return found == process.emulated.end() ? 0 : found->second;
}

std::optional<SocketCall> socket_call_of(Call& call) {
  if (call.waited && call.waited->sockets.empty()) return std::nullopt;
  const EmulatedId id =
      call.waited ? call.waited->sockets[0].id : emulated_file(call.process, call.integer(0));
  if (!call.machine.network->sockets.contains(id)) return std::nullopt;
  return SocketCall(call, id);
}

}  // namespace ordain::runner
