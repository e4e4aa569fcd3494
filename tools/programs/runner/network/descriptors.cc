// Calls that create, copy, pass, control and close the descriptors of emulated files.
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cstring>

#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/readiness.h"
#include "tools/programs/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

std::vector<int> passed_descriptors(const Call& call, uint64_t address) {
  const auto header = call.tracee.get<msghdr>(address);
  std::string control(std::min<size_t>(header.msg_controllen, 4'096), '\0');
  call.tracee.read(reinterpret_cast<uint64_t>(header.msg_control), control.data(), control.size());
  std::vector<int> numbers;
  cmsghdr message{};
  for (size_t at = 0; at + sizeof message <= control.size(); at += CMSG_ALIGN(message.cmsg_len)) {
    std::memcpy(&message, &control[at], sizeof message);
    if (message.cmsg_len < sizeof message || message.cmsg_len > control.size() - at) break;
    if (message.cmsg_level != SOL_SOCKET || message.cmsg_type != SCM_RIGHTS) continue;
    for (size_t in = sizeof message; in + sizeof(int) <= message.cmsg_len; in += sizeof(int)) {
      std::memcpy(&numbers.emplace_back(), &control[at + in], sizeof(int));
    }
  }
  return numbers;
}

}  // namespace

long transfer_message(Call& call, long number, uint64_t header, int flags) {
  const long result =
      call.tracee.call(number, {call.arguments[0], header, uint32_t(flags | MSG_DONTWAIT)});
  if (result < 0 || !call.machine.network) return result;
  Network& network = *call.machine.network;
  for (const int passed : passed_descriptors(call, header)) {
    const ino_t inode = call.process.file(passed).identity().second;
    if (number == SYS_sendmsg) {
      const EmulatedId id = emulated_file(call.process, passed);
      if (network.sockets.contains(id)) network.being_passed.emplace(inode, id);
    } else if (const auto found = network.being_passed.find(inode);
               found != network.being_passed.end()) {
      call.process.emulated[passed] = found->second;
      if ((flags & MSG_PEEK) == 0) network.being_passed.erase(found);
    }
  }
  return result;
}

Outcome pass_descriptors(Call& call) {
  if (!call.machine.network) return call.pass();
  const bool may_carry_socket =
      call.number == SYS_sendmsg
          ? !passed_descriptors(call, call.arguments[1]).empty()
          : call.number == SYS_recvmsg && !call.machine.network->being_passed.empty();
  if (!may_carry_socket) return call.pass();
  return call.answer(transfer_message(call, call.number, call.arguments[1], call.integer(2)));
}

Outcome create_epoll(Call& call) {
  const long number = call.tracee.call(call.number, call.arguments);
  if (number >= 0) {
    const EmulatedId id = call.machine.network->stack.next_stamp();
    call.machine.network->epolls[id] = {};
    call.process.emulated[static_cast<int>(number)] = id;
  }
  return call.answer(number);
}

Outcome close_descriptors(Call& call, uint32_t first, uint32_t last) {
  const size_t closed = std::erase_if(call.process.emulated, [&](const auto& entry) {
    return uint32_t(entry.first) >= first && uint32_t(entry.first) <= last;
  });
  if (closed > 0) close_unused_files(call.machine);
  return call.pass();
}

// `target` is the number that the call replaces, or -1.
Outcome duplicate_descriptor(Call& call, int target) {
  const EmulatedId id = emulated_file(call.process, call.integer(0));
  const EmulatedId replaced = emulated_file(call.process, target);
  if (id == 0 && replaced == 0) return call.pass();
  const long number = call.tracee.call(call.number, call.arguments);
  if (number < 0) return call.answer(number);
  call.process.emulated.erase(static_cast<int>(number));
  if (id != 0) call.process.emulated[static_cast<int>(number)] = id;
  if (replaced != 0) close_unused_files(call.machine);
  return call.answer(number);
}

Outcome control_descriptor(Call& call) {
  const int command = call.integer(1);
  if (command == F_DUPFD || command == F_DUPFD_CLOEXEC) return duplicate_descriptor(call, -1);
  const std::optional<SocketCall> socket = command == F_SETFL ? socket_call_of(call) : std::nullopt;
  if (!socket) return Outcome::unknown;
  socket->open.is_blocking = (call.integer(2) & O_NONBLOCK) == 0;
  return call.pass();
}

Outcome control_device(Call& call) {
  const int request = call.integer(1);
  if (request >> 8 == SIOCGIFNAME >> 8) return describe_interface(call);
  const std::optional<SocketCall> socket = socket_call_of(call);
  if (!socket && request == FIONBIO) return Outcome::unknown;
  if (!socket) return request == FIONREAD ? call.pass() : call.refuse_quietly(ENOTTY, "TIOCOUTQ");
  if (request == FIONBIO) {
    socket->open.is_blocking = call.tracee.get<int>(call.arguments[2]) == 0;
    return call.pass();
  }
  const transport::Socket& state = socket->socket();
  if (state.backlog) return call.answer(-EINVAL);
  const size_t size = request == TIOCOUTQ       ? state.connection.unacknowledged()
                      : state.datagrams.empty() ? state.connection.unread().size()
                                                : state.datagrams.front().data.size();
  return call.answer_with(call.arguments[2], static_cast<int>(size));
}

Outcome close_descriptor_range(Call& call) {
  constexpr int kUnshare = 2;  // the only flag with which it closes anything
  if ((call.integer(2) & ~kUnshare) != 0) return call.pass();
  return close_descriptors(call, call.integer(0), call.integer(1));
}

}  // namespace ordain::runner
