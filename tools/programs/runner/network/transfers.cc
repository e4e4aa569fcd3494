// Calls that send and receive on simulated sockets.
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <csignal>
#include <cstddef>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/name_server.h"
#include "tools/programs/runner/network/socket_call.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/streams/transfer.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {
namespace {

// Copies between `own` and the program's buffers after their first `skip` bytes.
bool copy_buffers(const Call& call, const Transfer& transfer, size_t skip, iovec own,
                  decltype(process_vm_readv)* copy) {
  const std::vector<iovec> parts = buffers_after(transfer, skip, own.iov_len);
  return parts.empty() ||
         copy(call.tracee.id(), &own, 1, parts.data(), parts.size(), 0) == ssize_t(own.iov_len);
}

std::optional<std::string> gather(const Call& call, const Transfer& transfer, size_t skip,
                                  size_t size) {
  std::string bytes(size, '\0');
  if (!copy_buffers(call, transfer, skip, {bytes.data(), size}, process_vm_readv)) return {};
  return bytes;
}

long send_one_datagram(const SocketCall& socket, const Transfer& transfer) {
  if (transfer.size > transport::kLargestDatagram) return -EMSGSIZE;
  std::optional<std::string> bytes = gather(socket.call, transfer, 0, transfer.size);
  if (!bytes) return -EFAULT;
  if (socket.open.family == AF_NETLINK) {
    answer_netlink(socket, *bytes);
    return static_cast<long>(transfer.size);
  }
  std::optional<transport::Endpoint> to;
  if (transfer.name != 0) {
    const Address address = socket.read_address(transfer.name, transfer.name_size);
    if (address.error != 0) return -address.error;
    to = address.endpoint;
  }
  if (const auto peer = to.value_or(socket.socket().peer); !socket.network.reaches(peer.address)) {
    socket.refuse_route(peer);
    return -ENETUNREACH;
  }
  if (!socket.call.machine.has(quirk::no_name_server) &&
      answer_name_query(socket.network, socket.id, to.value_or(socket.socket().peer), *bytes))
    return static_cast<long>(transfer.size);
  if (to) socket.report_ambiguous_port(*to);
  const int error = socket.stack.send_datagram(socket.id, to, std::move(*bytes));
  ++socket.call.machine.pacing.sends;
  note_buffered(socket.call.machine, sizeof(Packet) + transfer.size);
  return error != 0 ? error : static_cast<long>(transfer.size);
}

// Sends what fits of the bytes after `done`. Returns their number, or a negated errno.
long send_some(const SocketCall& socket, const Transfer& transfer, size_t done) {
  if (transfer.error != 0) return -transfer.error;
  if (!socket.socket().is_stream()) return send_one_datagram(socket, transfer);
  const long room = socket.stack.room(socket.id);
  if (room < 0 || transfer.size <= done) return std::min(room, 0L);
  if (room == 0) return -EAGAIN;
  const auto bytes =
      gather(socket.call, transfer, done, std::min<size_t>(room, transfer.size - done));
  if (!bytes) return -EFAULT;
  socket.stack.write(socket.id, *bytes);
  ++socket.call.machine.pacing.sends;
  note_buffered(socket.call.machine, bytes->size());
  return static_cast<long>(bytes->size());
}

// Settles or parks a transfer that can go no further. `error` is 0 if it is complete.
Outcome conclude(const SocketCall& socket, short events, int flags, size_t done, long error) {
  Call& call = socket.call;
  if (error == -EAGAIN && socket.may_wait(flags)) return socket.wait(events, done);
  if (done > 0) {
    call.thread.idle_calls = 0;
    return call.answer(static_cast<long>(done));
  }
  if (error == -EPIPE && events == POLLOUT && (flags & MSG_NOSIGNAL) == 0 &&
      socket.socket().is_stream()) {
    send_signal(call.machine, call.process, call.thread.id, SIGPIPE, {SI_USER, call.process.id});
  }
  return error == -EAGAIN ? call.answer_idle(error) : call.answer(error);
}

size_t transferred_before(const Call& call) { return call.waited ? call.waited->transferred : 0; }

// An error that follows some bytes is left for the next call.
bool has_error_after(const SocketCall& socket, size_t done) {
  return done > 0 && (socket.socket().events & POLLERR) != 0;
}

// Appends as much of a control message as fits into the header's buffer.
void add_control(std::string& control, msghdr& header, int level, int type,
                 const std::string& body) {
  const size_t room = header.msg_controllen - control.size();
  if (room < CMSG_LEN(body.size())) header.msg_flags |= MSG_CTRUNC;
  if (room < sizeof(cmsghdr)) return;
  control += bytes_of(cmsghdr{std::min(CMSG_LEN(body.size()), room), level, type}) + body;
  control.resize(std::min(CMSG_ALIGN(control.size()), header.msg_controllen));
}

// Returns the control messages that the socket has asked for. Every datagram arrives with the
// default hop limit and traffic class.
std::string packet_info(const SocketCall& socket, uint32_t to, msghdr& header) {
  std::string control;
  const int interface = transport::is_internal(to) ? 1 : 2;
  if (socket.option(IPPROTO_IPV6, IPV6_RECVPKTINFO) != 0) {
    const std::string address =
        socket.encode({to}, "").substr(offsetof(sockaddr_in6, sin6_addr), sizeof(in6_addr));
    add_control(control, header, IPPROTO_IPV6, IPV6_PKTINFO, address + bytes_of(interface));
  } else if (socket.option(IPPROTO_IP, IP_PKTINFO) != 0) {
    add_control(control, header, IPPROTO_IP, IP_PKTINFO,
                bytes_of(in_pktinfo{interface, {htonl(to)}, {htonl(to)}}));
  }
  if (to != transport::kLoopback6) return control;
  if (socket.option(IPPROTO_IPV6, IPV6_RECVHOPLIMIT) != 0)
    add_control(control, header, IPPROTO_IPV6, IPV6_HOPLIMIT, bytes_of(64));
  if (socket.option(IPPROTO_IPV6, IPV6_RECVTCLASS) != 0)
    add_control(control, header, IPPROTO_IPV6, IPV6_TCLASS, bytes_of(0));
  return control;
}

void store_details(const SocketCall& socket, const Transfer& transfer,
                   const transport::Datagram* datagram) {
  const Tracee& tracee = socket.call.tracee;
  if (transfer.name != 0) {
    socket.store_address(datagram != nullptr ? socket.encode(datagram->from, "") : "",
                         transfer.name, transfer.name_size);
  }
  if (transfer.header == 0) return;
  auto header = tracee.get<msghdr>(transfer.header);
  header.msg_flags = datagram != nullptr && datagram->data.size() > transfer.size ? MSG_TRUNC : 0;
  const std::string control = datagram != nullptr ? packet_info(socket, datagram->to, header) : "";
  header.msg_controllen = control.size();
  tracee.write(reinterpret_cast<uint64_t>(header.msg_control), control);
  tracee.put(transfer.header, header);
}

// Receives into the buffers after `done`. Returns the number of bytes, or a negated errno.
long receive_some(const SocketCall& socket, const Transfer& transfer, int flags, size_t done) {
  if (transfer.error != 0) return -transfer.error;
  const long available = socket.stack.available(socket.id);
  if (available < 0) return available;
  const transport::Socket& state = socket.socket();
  const transport::Datagram* datagram =
      state.datagrams.empty() ? nullptr : &state.datagrams.front();
  const std::string_view bytes = datagram != nullptr ? datagram->data : state.connection.unread();
  const size_t size = std::min(bytes.size(), transfer.size - std::min(done, transfer.size));
  const bool truncates = (flags & MSG_TRUNC) != 0;
  const iovec own{const_cast<char*>(bytes.data()), truncates && state.is_stream() ? 0 : size};
  if (!copy_buffers(socket.call, transfer, done, own, process_vm_writev)) return -EFAULT;
  store_details(socket, transfer, datagram);
  const long result = truncates && datagram != nullptr ? available : static_cast<long>(size);
  if ((flags & MSG_PEEK) == 0) socket.stack.consume(socket.id, size);
  return result;
}

}  // namespace

Outcome send_bytes(const SocketCall& socket) {
  Call& call = socket.call;
  const int flags = flags_of(call);
  if ((flags & MSG_FASTOPEN) != 0) return call.refuse_quietly(EOPNOTSUPP, "MSG_FASTOPEN");
  if ((flags & MSG_OOB) != 0) {
    return call.refuse(EOPNOTSUPP, "MSG_OOB", "urgent data is not simulated");
  }
  const Transfer transfer = transfer_of(call);
  if (socket.open.family == AF_UNIX && transfer.header != 0 &&
      call.tracee.get<msghdr>(transfer.header).msg_controllen != 0) {
    return call.refuse(EOPNOTSUPP, "SCM_RIGHTS", "only a socket pair can pass descriptors");
  }
  size_t done = transferred_before(call);
  while (!has_error_after(socket, done) && !call.machine.has_ended()) {
    const long sent = send_some(socket, transfer, done);
    if (sent <= 0) return conclude(socket, POLLOUT, flags, done, sent);
    if ((done += sent) >= transfer.size) break;
  }
  return conclude(socket, POLLOUT, flags, done, 0);
}

Outcome receive_bytes(const SocketCall& socket) {
  Call& call = socket.call;
  const int flags = flags_of(call);
  if ((flags & MSG_ERRQUEUE) != 0) return call.answer_idle(-EAGAIN);
  if ((flags & MSG_OOB) != 0) return call.answer(-EINVAL);
  const Transfer transfer = transfer_of(call);
  const bool is_read = call.number == SYS_read || call.number == SYS_readv;
  if (is_read && transfer.size == 0) return call.answer(-transfer.error);
  const transport::Socket& state = socket.socket();
  const bool waits_for_all = (flags & MSG_WAITALL) != 0 && state.is_stream();
  const bool peeks = (flags & MSG_PEEK) != 0;
  for (size_t done = peeks ? 0 : transferred_before(call);;) {
    if (has_error_after(socket, done) && state.connection.unread().empty()) {
      return conclude(socket, POLLIN, flags, done, 0);
    }
    const long received = receive_some(socket, transfer, flags, done);
    note_socket_read(call, socket.id, received == 0 && transfer.size > 0 && state.is_stream());
    if (received <= 0) return conclude(socket, POLLIN, flags, done, received);
    done += received;
    if (!waits_for_all || done >= transfer.size) return conclude(socket, POLLIN, flags, done, 0);
    const bool has_ended = (state.events & POLLRDHUP) != 0;
    if (peeks) return conclude(socket, POLLIN, flags, done, has_ended ? 0 : -EAGAIN);
  }
}

// Like Linux's, recvmmsg() does not let its timeout end a wait.
Outcome transfer_messages(const SocketCall& socket) {
  Call& call = socket.call;
  const bool sends = call.number == SYS_sendmmsg;
  const size_t count = std::min<uint32_t>(call.arguments[2], IOV_MAX);
  int flags = call.integer(3);
  size_t done = transferred_before(call);
  long error = 0;
  while (done < count && !has_error_after(socket, done) && !call.machine.has_ended()) {
    const uint64_t address = call.arguments[1] + done * sizeof(mmsghdr);
    const Transfer transfer = transfer_of_header(call, address, sends);
    const long size =
        sends ? send_some(socket, transfer, 0) : receive_some(socket, transfer, flags, 0);
    if ((error = std::min(size, 0L)) != 0) break;
    call.tracee.put(address + offsetof(mmsghdr, msg_len), static_cast<uint32_t>(size));
    ++done;
    if ((flags & MSG_WAITFORONE) != 0) flags |= MSG_DONTWAIT;
    if (sends && static_cast<size_t>(size) < transfer.size) break;
  }
  return conclude(socket, sends ? POLLOUT : POLLIN, flags, done, error);
}

Outcome send_from_file(const SocketCall& socket) {
  Call& call = socket.call;
  if (!socket.socket().is_stream()) return call.answer(-EINVAL);
  const Descriptor file = call.process.file(call.integer(1));
  const uint64_t offset_at = call.arguments[2], count = call.arguments[3];
  long offset = or_errno(lseek(file.get(), 0, SEEK_CUR));
  if (offset < 0) return call.answer(offset == -EBADF ? offset : -EINVAL);
  if (offset_at != 0) offset = call.tracee.get<long>(offset_at);
  size_t done = transferred_before(call);
  while (done < count && !has_error_after(socket, done) && !call.machine.has_ended()) {
    const long room = socket.stack.room(socket.id);
    if (room <= 0) return conclude(socket, POLLOUT, 0, done, room == 0 ? -EAGAIN : room);
    std::string bytes(std::min<size_t>(room, count - done), '\0');
    const long size = or_errno(pread(file.get(), bytes.data(), bytes.size(), offset));
    if (size <= 0) return conclude(socket, POLLOUT, 0, done, size);
    socket.stack.write(socket.id, std::string_view(bytes).substr(0, size));
    ++socket.call.machine.pacing.sends;
    note_buffered(call.machine, size);
    done += size;
    offset += size;
    if (!call.tracee.put(offset_at, offset)) lseek(file.get(), offset, SEEK_SET);
  }
  return conclude(socket, POLLOUT, 0, done, 0);
}

}  // namespace ordain::runner
