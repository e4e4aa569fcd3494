// Creates real sockets, which must be of AF_UNIX (local_sockets.h). Under
// quirk::emulated_local_sockets, they cannot have addresses. The folder network has the simulated
// sockets.
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include <cstddef>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/socket_call.h"
#include "tools/programs/runner/streams/local_sockets.h"

namespace ordain::runner {
namespace {

constexpr char kNoNetwork[] = "there is no network";

std::string family_name(int family) {
  if (family == AF_INET) return "AF_INET";
  if (family == AF_INET6) return "AF_INET6";
  return family == AF_NETLINK ? "AF_NETLINK" : "family " + std::to_string(family);
}

// Remembers the two ends, so that a copy of the program can get a new pair.
Outcome create_socket_pair(Call& call) {
  const long result = call.tracee.call(call.number, call.arguments);
  if (result != 0) return call.answer(result);
  const auto ends = call.tracee.get<std::array<int, 2>>(call.arguments[3]);
  const ino_t first = call.process.file(ends[0]).identity().second;
  const ino_t second = call.process.file(ends[1]).identity().second;
  call.machine.socket_peers[first] = second;
  call.machine.socket_peers[second] = first;
  return call.answer(0);
}

}  // namespace

Outcome refuse_address(Call& call, uint64_t address) {
  std::string path = call.tracee.read_path(address + offsetof(sockaddr_un, sun_path)).value_or("");
  // glibc tries its name service cache for every lookup of a user, and does without it.
  if (path.ends_with("/nscd/socket")) return call.answer(-ENOENT);
  if (call.tracee.get<sa_family_t>(address) != AF_UNIX) path.clear();
  // Servers also try the system's log, and do without it. Go's client first binds to no name.
  const bool is_log = path == "/dev/log" || path.find("/run/systemd/") != path.npos ||
                      (call.number == SYS_bind && call.arguments[2] == sizeof(sa_family_t));
  if (call.machine.network && is_log) return call.answer(-ENOENT);
  return call.refuse(
      EACCES, path.substr(0, sizeof(sockaddr_un::sun_path)),
      call.machine.network ? "only AF_UNIX sockets of SOCK_STREAM can have names" : kNoNetwork);
}

Outcome create_real_socket(Call& call) {
  if (call.integer(0) != AF_UNIX) {
    return call.refuse(EACCES, family_name(call.integer(0)), kNoNetwork);
  }
  return call.number == SYS_socket ? call.pass() : create_socket_pair(call);
}

Outcome refuse_listener(Call& call) { return call.refuse(EACCES, "", kNoNetwork); }

Outcome send_on_real_socket(Call& call) {
  if (!call.machine.has(quirk::emulated_local_sockets))
    return send_locally(call, call.process.file(call.integer(0)));
  const uint64_t address = call.number == SYS_sendto
                               ? call.arguments[4]
                               : call.tracee.get<uint64_t>(call.arguments[1]);  // msg_name
  return address == 0 ? pass_descriptors(call) : refuse_address(call, address);
}

}  // namespace ordain::runner
