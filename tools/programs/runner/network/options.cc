// getsockopt and setsockopt on simulated sockets.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <climits>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

struct IntegerOption {
  int level, name;
  int initial = 0;
  int least = INT_MIN, most = INT_MAX;
  bool is_flag = false;
};

constexpr IntegerOption flag_option(int level, int name) {
  return {.level = level, .name = name, .is_flag = true};
}

// apply_option() has those with an effect. The others tune what is not simulated.
// clang-format off
constexpr IntegerOption kIntegerOptions[] = {
    flag_option(SOL_SOCKET, SO_REUSEADDR), flag_option(SOL_SOCKET, SO_REUSEPORT),
    flag_option(SOL_SOCKET, SO_KEEPALIVE), flag_option(SOL_SOCKET, SO_BROADCAST),
    flag_option(SOL_SOCKET, SO_OOBINLINE), flag_option(SOL_SOCKET, SO_DONTROUTE),
    flag_option(SOL_SOCKET, SO_DEBUG), {SOL_SOCKET, SO_SNDBUF}, {SOL_SOCKET, SO_RCVBUF},
    {SOL_SOCKET, SO_PRIORITY}, {SOL_SOCKET, SO_MARK}, {SOL_SOCKET, SO_BUSY_POLL},
    {SOL_SOCKET, SO_INCOMING_CPU}, {SOL_SOCKET, SO_INCOMING_NAPI_ID}, {SOL_SOCKET, SO_RCVLOWAT, 1},
    flag_option(IPPROTO_TCP, TCP_NODELAY), flag_option(IPPROTO_TCP, TCP_CORK),
    {IPPROTO_TCP, TCP_QUICKACK, 1}, {IPPROTO_TCP, TCP_MAXSEG, 1'460},
    {IPPROTO_TCP, TCP_KEEPIDLE, 7'200, 1, 32'767}, {IPPROTO_TCP, TCP_KEEPINTVL, 75, 1, 32'767},
    {IPPROTO_TCP, TCP_KEEPCNT, 9, 1, 127}, {IPPROTO_TCP, TCP_SYNCNT, 6, 1, 127},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, 0, 0}, {IPPROTO_TCP, TCP_DEFER_ACCEPT},
    {IPPROTO_TCP, TCP_FASTOPEN}, {IPPROTO_TCP, TCP_FASTOPEN_CONNECT},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT}, {IPPROTO_TCP, TCP_LINGER2, 60},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP},
    {IPPROTO_IP, IP_TOS}, {IPPROTO_IP, IP_TTL, 64}, {IPPROTO_IP, IP_MTU_DISCOVER, 1},
    {IPPROTO_IP, IP_MULTICAST_TTL, 1}, {IPPROTO_IP, IP_MULTICAST_LOOP, 1},
    {IPPROTO_IP, IP_MULTICAST_ALL, 1}, flag_option(IPPROTO_IP, IP_PKTINFO),
    flag_option(IPPROTO_IP, IP_RECVERR), flag_option(IPPROTO_IP, IP_RECVTOS),
    flag_option(IPPROTO_IP, IP_RECVTTL),
    flag_option(IPPROTO_IP, IP_FREEBIND), flag_option(IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT),
    flag_option(IPPROTO_IPV6, IPV6_V6ONLY), flag_option(IPPROTO_IPV6, IPV6_RECVPKTINFO),
    flag_option(IPPROTO_IPV6, IPV6_RECVERR), flag_option(IPPROTO_IPV6, IPV6_RECVTCLASS),
    flag_option(IPPROTO_IPV6, IPV6_RECVHOPLIMIT),
    {IPPROTO_IPV6, IPV6_TCLASS}, {IPPROTO_IPV6, IPV6_UNICAST_HOPS, 64},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, 1}, {IPPROTO_IPV6, IPV6_MTU_DISCOVER, 1},
};

#define ORDAIN_OPTION(level, name) {{level, name}, #name}
constexpr std::pair<std::pair<int, int>, const char*> kUnsupportedOptions[] = {
    ORDAIN_OPTION(SOL_SOCKET, SO_BINDTODEVICE), ORDAIN_OPTION(SOL_SOCKET, SO_TIMESTAMP),
    ORDAIN_OPTION(SOL_SOCKET, SO_TIMESTAMPNS), ORDAIN_OPTION(SOL_SOCKET, SO_TIMESTAMPING),
    ORDAIN_OPTION(SOL_SOCKET, SO_ZEROCOPY), ORDAIN_OPTION(SOL_SOCKET, SO_ATTACH_FILTER),
    ORDAIN_OPTION(SOL_SOCKET, SO_PASSCRED), ORDAIN_OPTION(SOL_SOCKET, SO_SNDLOWAT),
    ORDAIN_OPTION(SOL_SOCKET, SO_RCVLOWAT), ORDAIN_OPTION(IPPROTO_TCP, TCP_CONGESTION),
    ORDAIN_OPTION(IPPROTO_TCP, TCP_MD5SIG), ORDAIN_OPTION(IPPROTO_TCP, TCP_ULP),
    ORDAIN_OPTION(IPPROTO_TCP, TCP_INQ), ORDAIN_OPTION(IPPROTO_IP, IP_ADD_MEMBERSHIP),
    ORDAIN_OPTION(IPPROTO_IP, IP_MULTICAST_IF), ORDAIN_OPTION(IPPROTO_IP, IP_TRANSPARENT),
    ORDAIN_OPTION(IPPROTO_IP, IP_MTU), ORDAIN_OPTION(IPPROTO_IPV6, IPV6_JOIN_GROUP),
};
#undef ORDAIN_OPTION
// clang-format on

bool names_option(const Call& call, int level, int name) {
  return call.integer(1) == level && call.integer(2) == name;
}

bool has_level(const SocketCall& socket, int level) {
  const int family = socket.open.family;
  if (level == SOL_SOCKET) return true;
  if (family != AF_INET && family != AF_INET6) return false;
  if (level == IPPROTO_TCP) return socket.socket().is_stream();
  return level != IPPROTO_IPV6 || family == AF_INET6;
}

const IntegerOption* find_integer_option(const Call& call) {
  if (names_option(call, IPPROTO_IP, IP_RECVTTL) &&
      call.machine.has(quirk::harmless_probes_refused))
    return nullptr;
  for (const IntegerOption& option : kIntegerOptions) {
    if (names_option(call, option.level, option.name)) return &option;
  }
  return nullptr;
}

Outcome refuse_option(Call& call) {
  std::string name =
      "level " + std::to_string(call.integer(1)) + ", option " + std::to_string(call.integer(2));
  for (const auto& [key, known] : kUnsupportedOptions) {
    if (names_option(call, key.first, key.second)) name = known;
  }
  return call.refuse(ENOPROTOOPT, name, "the runner does not support this option");
}

// Linux limits the request, and doubles it.
size_t buffer_size(int request, size_t least) {
  constexpr uint32_t kLargestRequest = 4 * kMebibyte;
  return std::max<size_t>(2 * std::min<uint32_t>(request, kLargestRequest), least);
}

void apply_option(const SocketCall& socket, int value) {
  const auto is = [&](int level, int name) { return names_option(socket.call, level, name); };
  transport::SocketOptions options = socket.socket().connection.options;
  if (is(SOL_SOCKET, SO_REUSEADDR)) options.reuses_address = value != 0;
  if (is(SOL_SOCKET, SO_REUSEPORT)) options.reuses_port = value != 0;
  if (is(SOL_SOCKET, SO_KEEPALIVE)) options.keeps_alive = value != 0;
  if (is(SOL_SOCKET, SO_SNDBUF)) options.send_buffer = buffer_size(value, 4'608);
  if (is(SOL_SOCKET, SO_SNDBUF)) options.has_fixed_send_buffer = true;
  if (is(IPPROTO_TCP, TCP_NODELAY)) options.has_no_delay = value != 0;
  if (is(SOL_SOCKET, SO_RCVBUF)) options.receive_buffer = buffer_size(value, 2'304);
  if (is(SOL_SOCKET, SO_LINGER)) {
    options.resets_on_close = value != 0 && socket.open.linger_time == 0;
  }
  if (is(IPPROTO_TCP, TCP_KEEPIDLE)) options.keepalive_idle = value * kSecond;
  if (is(IPPROTO_TCP, TCP_KEEPINTVL)) options.keepalive_interval = value * kSecond;
  if (is(IPPROTO_TCP, TCP_KEEPCNT)) options.keepalive_probes = value;
  if (is(IPPROTO_TCP, TCP_SYNCNT)) options.syn_retries = value;
  if (is(IPPROTO_TCP, TCP_USER_TIMEOUT)) options.user_timeout = value * kMillisecond;
  socket.open.options[{socket.call.integer(1), socket.call.integer(2)}] = value;
  socket.stack.set_options(socket.id, options);
  if (is(IPPROTO_IPV6, IPV6_V6ONLY)) socket.stack.set_wildcard(socket.id, socket.wildcard());
}

int64_t* timeout_option(const SocketCall& socket) {
  if (names_option(socket.call, SOL_SOCKET, SO_RCVTIMEO)) return &socket.open.receive_timeout;
  return names_option(socket.call, SOL_SOCKET, SO_SNDTIMEO) ? &socket.open.send_timeout : nullptr;
}

std::string describe_connection(const transport::Socket& socket) {
  tcp_info info{};
  info.tcpi_state = tcp_state(socket);
  info.tcpi_snd_mss = info.tcpi_rcv_mss = 1'460;
  return bytes_of(info);
}

// Returns nothing for an unknown option.
std::optional<std::string> value_of_option(const SocketCall& socket) {
  const Call& call = socket.call;
  const auto is = [&](int name) { return names_option(call, SOL_SOCKET, name); };
  const transport::Socket& state = socket.socket();
  const int family = socket.open.family;
  if (is(SO_ERROR)) return bytes_of(socket.stack.take_error(socket.id));
  if (is(SO_TYPE)) return bytes_of<int>(state.is_stream() ? SOCK_STREAM : SOCK_DGRAM);
  if (is(SO_DOMAIN)) return bytes_of(family);
  if (is(SO_PROTOCOL)) {
    const int protocol = state.is_stream() ? IPPROTO_TCP : IPPROTO_UDP;
    return bytes_of(family == AF_INET || family == AF_INET6 ? protocol : 0);
  }
  if (is(SO_ACCEPTCONN)) return bytes_of(state.backlog ? 1 : 0);
  if (is(SO_SNDBUF)) return bytes_of(static_cast<int>(state.connection.send_capacity()));
  if (is(SO_RCVBUF)) return bytes_of(static_cast<int>(state.connection.options.receive_buffer));
  if (is(SO_PEERCRED)) return bytes_of(ucred{call.machine.first_id, 0, 0});
  if (is(SO_LINGER)) {
    return bytes_of(linger{socket.option(SOL_SOCKET, SO_LINGER), socket.open.linger_time});
  }
  if (const int64_t* timeout = timeout_option(socket)) {
    return bytes_of(timeval{*timeout / kSecond, *timeout % kSecond / 1000});
  }
  if (names_option(call, IPPROTO_TCP, TCP_INFO)) return describe_connection(state);
  if (names_option(call, IPPROTO_IP, IP_OPTIONS)) return "";
  const IntegerOption* option = find_integer_option(call);
  if (option == nullptr) return std::nullopt;
  const auto set = socket.open.options.find({option->level, option->name});
  return bytes_of(set != socket.open.options.end() ? set->second : option->initial);
}

}  // namespace

uint8_t tcp_state(const transport::Socket& socket) {
  using Phase = transport::Connection::State;
  const Phase phase = socket.connection.state();
  return socket.backlog                     ? TCP_LISTEN
         : phase == Phase::connecting       ? TCP_SYN_SENT
         : phase != Phase::open             ? TCP_CLOSE
         : (socket.events & POLLRDHUP) != 0 ? TCP_CLOSE_WAIT
                                            : TCP_ESTABLISHED;
}

Outcome set_option(const SocketCall& socket) {
  Call& call = socket.call;
  const uint64_t address = call.arguments[3], size = static_cast<uint32_t>(call.arguments[4]);
  if (!has_level(socket, call.integer(1))) {
    return call.answer(socket.open.family == AF_UNIX ? -EOPNOTSUPP : -ENOPROTOOPT);
  }
  if (int64_t* timeout = timeout_option(socket)) {
    if (size < sizeof(timeval)) return call.answer(-EINVAL);
    const int64_t duration = call.duration_at(address, 1000);
    if (duration >= 0) *timeout = duration;
    return call.answer(duration < 0 ? -EDOM : 0);
  }
  if (names_option(call, SOL_SOCKET, SO_LINGER)) {
    if (size < sizeof(linger)) return call.answer(-EINVAL);
    const auto setting = call.tracee.get<linger>(address);
    socket.open.linger_time = setting.l_linger;
    apply_option(socket, setting.l_onoff != 0 ? 1 : 0);
    return call.answer(0);
  }
  const IntegerOption* option = find_integer_option(call);
  if (option == nullptr) return refuse_option(call);
  int value = 0;
  if (size < (option->level == IPPROTO_IP ? 1 : sizeof value)) return call.answer(-EINVAL);
  if (!call.tracee.read(address, &value, std::min(size, sizeof value))) return call.answer(-EFAULT);
  if (names_option(call, SOL_SOCKET, SO_RCVLOWAT) && value > 1) return refuse_option(call);
  const bool is_too_late =
      names_option(call, IPPROTO_IPV6, IPV6_V6ONLY) && socket.socket().local.port != 0;
  if (is_too_late || value < option->least || value > option->most) return call.answer(-EINVAL);
  apply_option(socket, option->is_flag && value != 0 ? 1 : value);
  return call.answer(0);
}

Outcome get_option(const SocketCall& socket) {
  Call& call = socket.call;
  if (!has_level(socket, call.integer(1))) return call.answer(-EOPNOTSUPP);
  const std::optional<std::string> value = value_of_option(socket);
  if (!value) return refuse_option(call);
  const auto room = call.tracee.get<socklen_t>(call.arguments[4]);
  return call.answer(
      socket.store_address(value->substr(0, room), call.arguments[3], call.arguments[4]));
}

}  // namespace ordain::runner
