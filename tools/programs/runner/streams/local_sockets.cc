#include "tools/programs/runner/streams/local_sockets.h"

#include <fcntl.h>
#include <linux/filter.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstddef>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

constexpr uint64_t kRealAddressSize = kRealAddress + sizeof(sockaddr_storage);

// Without a network, the main filter allows the calls that return names and credentials.
void trace_socket_names(Call& call) {
  if (call.machine.network || std::exchange(call.process.traces_socket_names, true)) return;
  add_filter(call, {{BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)},
                    {BPF_JMP | BPF_JEQ | BPF_K, 3, 0, SYS_getsockname},
                    {BPF_JMP | BPF_JEQ | BPF_K, 2, 0, SYS_getpeername},
                    {BPF_JMP | BPF_JEQ | BPF_K, 1, 0, SYS_getsockopt},
                    {BPF_RET | BPF_K, 0, 0, kAllow},
                    {BPF_RET | BPF_K, 0, 0, kTrace}});
}

Address read_local_address(const Call& call, uint64_t at, uint32_t size) {
  sockaddr_un address{};
  if (size < sizeof(sa_family_t) || size > sizeof address) return {EINVAL};
  if (!call.tracee.read(at, &address, size)) return {EFAULT};
  std::string name(address.sun_path, size - sizeof(sa_family_t));
  if (!name.starts_with('\0')) name.resize(std::min(name.find('\0'), name.size()));
  return {address.sun_family == AF_UNIX ? 0 : EINVAL, AF_UNIX, {}, name};
}

std::string local_address(const std::string& name) {
  const bool is_path = !name.empty() && name[0] != '\0';
  return bytes_of(sa_family_t{AF_UNIX}) + name + std::string(is_path ? 1 : 0, '\0');
}

// The real name is relative, so that it is short and the same in every run.
long with_index(Call& call, size_t index, const std::function<long(uint64_t, uint32_t)>& action) {
  Tracee& tracee = call.tracee;
  trace_socket_names(call);
  const std::string directory = call.machine.folder.real_path(kInnerSockets);
  if (const long error = tracee.call(SYS_chdir, {tracee.stage(directory)})) return error;
  const std::string address = local_address(std::to_string(index));
  const long result =
      tracee.write(kRealAddress, address) ? action(kRealAddress, address.size()) : -EFAULT;
  tracee.call(SYS_chdir, {tracee.stage("/")});
  return result;
}

// A datagram socket finds out without making a connection that a listener would see.
bool is_still_bound(Machine& machine, size_t index) {
  const std::string path = machine.folder.real_path(kInnerSockets) + "/" + std::to_string(index);
  const Descriptor name(open(path.c_str(), O_PATH | O_CLOEXEC));
  const Descriptor probe(checked(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), "create a socket"));
  sockaddr_un address{AF_UNIX, {}};
  name.link().copy(address.sun_path, sizeof address.sun_path - 1);
  return name && or_errno(connect(probe.get(), reinterpret_cast<sockaddr*>(&address),
                                  sizeof address)) != -ECONNREFUSED;
}

std::string key_of_socket_file(Call& call, const Place& place) {
  return std::to_string(call.machine.folder.number_of(place.status));
}

// Makes a call whose second and third arguments receive a name.
long call_for_name(Call& call, const Descriptor& file) {
  call.tracee.put(kRealAddressSize, socklen_t{sizeof(sockaddr_un)});
  const long result =
      call_without_blocking(call, file, call.number,
                            {call.arguments[0], kRealAddress, kRealAddressSize, call.arguments[3]});
  if (result >= 0 && call.arguments[1] != 0) {
    store_local_name(call, call.tracee.get<socklen_t>(kRealAddressSize), call.arguments[1],
                     call.arguments[2]);
  }
  return result;
}

}  // namespace

long with_real_address(Call& call, uint64_t address, uint32_t size,
                       const std::function<long(uint64_t, uint32_t)>& action) {
  const Address wanted = read_local_address(call, address, size);
  if (wanted.error != 0) return -wanted.error;
  std::string key = wanted.name;
  if (!key.starts_with('\0')) {
    // Programs try these services and do without them, whether or not the host has them.
    if (key.ends_with("/nscd/socket") || key == "/dev/log" || key.starts_with("/run/systemd/"))
      return -ENOENT;
    const Place place = resolve(call, AT_FDCWD, call.tracee.stage(key), Links::follow);
    if (const int error = place.error_if_missing()) return -error;
    if (place.area != Place::Area::own) {
      call.refuse(EACCES, place.path, "a node can reach only its own sockets");
      return -EACCES;
    }
    key = key_of_socket_file(call, place);
  }
  const auto& bound = call.machine.local_names.bound;
  if (!bound.contains(key)) return -ECONNREFUSED;
  const long result = with_index(call, bound.at(key), action);
  return result == -ENOENT ? -ECONNREFUSED : result;  // a copy lacks the names of closed sockets
}

void store_local_name(Call& call, uint32_t real_size, uint64_t at, uint64_t size_at) {
  const std::string real = read_local_address(call, kRealAddress, real_size).name;
  const std::vector<std::string>& given = call.machine.local_names.given;
  const size_t index = number_after(real, "", 10);
  const bool has_name = index < given.size() && real == std::to_string(index);
  const std::string address = real_size == 0 ? "" : local_address(has_name ? given[index] : "");
  call.tracee.write(at, address.substr(0, call.tracee.get<socklen_t>(size_at)));
  call.tracee.put(size_at, static_cast<socklen_t>(address.size()));
}

void translate_credentials(const Call& call, uint64_t address) {
  const auto real = call.tracee.get<ucred>(address);
  ucred seen{0, call.process.user, call.process.user_group};
  for (const auto& [id, process] : call.machine.processes) {
    const bool is_copied_pair = real.pid == getpid() && id == call.machine.first_id;
    if (process.real == real.pid || is_copied_pair) seen = {id, process.user, process.user_group};
  }
  call.tracee.put(address, seen);
}

Outcome bind_local_socket(Call& call) {
  if (call.machine.has(quirk::emulated_local_sockets))
    return refuse_address(call, call.arguments[1]);
  Address wanted = read_local_address(call, call.arguments[1], call.arguments[2]);
  if (wanted.error != 0) return call.answer(-wanted.error);
  LocalNames& names = call.machine.local_names;
  const size_t index = names.given.size();
  if (index >= call.machine.limits.folder_entries)
    return call.refuse(ENOMEM, "", "the node has named too many sockets");
  if (wanted.name.empty()) wanted.name = '\0' + std::to_string(10'000 + index);  // autobind
  std::string key = wanted.name;
  if (!key.starts_with('\0')) {
    const Place place = resolve(call, AT_FDCWD, call.tracee.stage(key), Links::keep_last);
    make_special_file(call, place, S_IFSOCK | ACCESSPERMS);
    if (call.result() < 0)
      return call.answer(call.result() == -EEXIST ? -EADDRINUSE : call.result());
    key = key_of_socket_file(call, locate(call, place.path));
  } else if (names.bound.contains(key) && is_still_bound(call.machine, names.bound[key])) {
    return call.answer(-EADDRINUSE);
  }
  names.given.push_back(wanted.name);
  names.bound[key] = index;
  return call.answer(with_index(call, index, [&](uint64_t address, uint32_t size) {
    return call.tracee.call(SYS_bind, {call.arguments[0], address, size});
  }));
}

Outcome connect_local_socket(Call& call) {
  if (call.machine.has(quirk::emulated_local_sockets))
    return refuse_address(call, call.arguments[1]);
  const Descriptor file = call.process.file(call.integer(0));
  if (!file) return call.answer(-EBADF);
  const long result = with_real_address(
      call, call.arguments[1], call.arguments[2], [&](uint64_t address, uint32_t size) {
        return call_without_blocking(call, file, SYS_connect, {call.arguments[0], address, size});
      });
  if (result == -EAGAIN) return wait_locally(call, file, POLLOUT);
  return result == -ECONNREFUSED ? call.answer_idle(result) : call.answer(result);
}

Outcome accept_local_connection(Call& call) {
  if (call.machine.has(quirk::emulated_local_sockets)) return refuse_listener(call);
  const Descriptor file = call.process.file(call.integer(0));
  const long result = call_for_name(call, file);
  if (result != -EAGAIN) return call.answer(result);
  const bool is_shut_down =
      file.is_ready(POLLRDHUP) && (fcntl(file.get(), F_GETFL) & O_NONBLOCK) == 0;
  return is_shut_down ? call.answer(-EINVAL) : wait_locally(call, file, POLLIN);
}

Outcome report_local_name(Call& call) { return call.answer(call_for_name(call, {})); }

Outcome get_local_option(Call& call) {
  if (call.integer(1) != SOL_SOCKET || call.integer(2) != SO_PEERCRED) return call.pass();
  const long result = call.tracee.call(call.number, call.arguments);
  if (result == 0 && call.tracee.get<socklen_t>(call.arguments[4]) == sizeof(ucred))
    translate_credentials(call, call.arguments[3]);
  return call.answer(result);
}

}  // namespace ordain::runner
