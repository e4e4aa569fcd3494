// Blocking transfers on AF_UNIX sockets and pipes, as a series of calls that do not block.
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cstddef>

#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/socket_call.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/streams/local_sockets.h"
#include "tools/programs/runner/streams/transfer.h"

namespace ordain::runner {
namespace {

constexpr uint64_t kStagedHeader = kRealAddress + 256, kStagedBuffers = kStagedHeader + 64;

// Returns zeros for a pipe.
template <class T>
T real_option(const Descriptor& file, int name) {
  T value{};
  socklen_t size = sizeof value;
  getsockopt(file.get(), SOL_SOCKET, name, &value, &size);
  return value;
}

// The kernel rounds a timeout up to its tick. 20 ms is a multiple of every usual one.
int64_t timeout_of(const Descriptor& file, short events) {
  constexpr int64_t kUnit = 20 * kMillisecond;
  const auto time = real_option<timeval>(file, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO);
  return std::min<int64_t>(time.tv_sec, INT32_MAX) * kSecond +
         (time.tv_usec * 1000 + kUnit - 1) / kUnit * kUnit;
}

// Stages a msghdr for the bytes after `done`, and returns its number of buffers. Control messages
// go with the first byte.
size_t stage_message(const Call& call, const Transfer& transfer, size_t done, uint64_t name,
                     uint32_t name_size) {
  const std::vector<iovec> parts = buffers_after(transfer, done);
  call.tracee.write(kStagedBuffers,
                    {reinterpret_cast<const char*>(parts.data()), parts.size() * sizeof(iovec)});
  msghdr header =
      transfer.header != 0 && done == 0 ? call.tracee.get<msghdr>(transfer.header) : msghdr{};
  header.msg_name = reinterpret_cast<void*>(name);
  header.msg_namelen = name_size;
  header.msg_iov = reinterpret_cast<iovec*>(kStagedBuffers);
  header.msg_iovlen = parts.size();
  return call.tracee.put(kStagedHeader, header) ? parts.size() : SIZE_MAX;
}

long send_part(Call& call, const Descriptor& file, const Transfer& transfer, size_t done) {
  const auto send_to = [&](uint64_t name, uint32_t size) -> long {
    const size_t count = stage_message(call, transfer, done, name, size);
    if (count == SIZE_MAX) return -EFAULT;
    if (call.number != SYS_write && call.number != SYS_writev)
      return transfer_message(call, SYS_sendmsg, kStagedHeader, flags_of(call));
    return call_without_blocking(call, file, SYS_writev,
                                 {call.arguments[0], kStagedBuffers, count});
  };
  const bool has_name = transfer.name != 0 && uint32_t(transfer.name_size) != 0;
  return has_name ? with_real_address(call, transfer.name, transfer.name_size, send_to)
                  : send_to(0, 0);
}

// The program's buffer may have room for only a part of the time.
void store_timestamp(const Call& call, uint64_t address, size_t room, int64_t unit) {
  const int64_t now = call.machine.clock.wall();
  const timespec time{now / kSecond, now % kSecond / unit};
  call.tracee.write(address, {reinterpret_cast<const char*>(&time), std::min(room, sizeof time)});
}

// Replaces the host's ids and times by the node's.
void translate_control_messages(Call& call, const msghdr& message) {
  const auto control = reinterpret_cast<uint64_t>(message.msg_control);
  for (size_t offset = 0; offset + sizeof(cmsghdr) <= message.msg_controllen;) {
    const auto length = call.tracee.get<size_t>(control + offset);
    if (length < sizeof(cmsghdr)) return;
    const uint64_t data = control + offset + sizeof(cmsghdr), size = length - sizeof(cmsghdr);
    const int type = call.tracee.get<int>(control + offset + offsetof(cmsghdr, cmsg_type));
    if (type == SCM_CREDENTIALS && size >= sizeof(ucred)) {
      translate_credentials(call, data);
    } else if (type == SO_TIMESTAMP || type == SO_TIMESTAMP_NEW) {
      store_timestamp(call, data, size, 1000);
    } else if (type == SO_TIMESTAMPNS || type == SO_TIMESTAMPNS_NEW || type == SO_TIMESTAMPING ||
               type == SO_TIMESTAMPING_NEW) {
      store_timestamp(call, data, size, 1);
    }
    offset += CMSG_ALIGN(length);
  }
}

// Returns whether the message has brought control messages.
bool store_received_details(Call& call, const Transfer& transfer) {
  if (transfer.name == 0 && transfer.header == 0) return false;
  const auto staged = call.tracee.get<msghdr>(kStagedHeader);
  if (transfer.name != 0)
    store_local_name(call, staged.msg_namelen, transfer.name, transfer.name_size);
  if (transfer.header == 0) return false;
  call.tracee.put(transfer.header + offsetof(msghdr, msg_controllen), staged.msg_controllen);
  call.tracee.put(transfer.header + offsetof(msghdr, msg_flags), staged.msg_flags);
  if (staged.msg_controllen == 0) return false;
  translate_control_messages(call, staged);
  trace_writes(call);  // a descriptor may be that of a file
  return true;
}

Outcome answer_transferred(Call& call, size_t done, long error) {
  return call.answer(done > 0 ? static_cast<long>(done) : error);
}

}  // namespace

long call_without_blocking(Call& call, const Descriptor& file, long number,
                           const Tracee::Arguments& arguments) {
  const int flags = fcntl(file.get(), F_GETFL);
  const bool blocks = (flags & O_NONBLOCK) == 0;
  if (blocks) fcntl(file.get(), F_SETFL, flags | O_NONBLOCK);
  const long result = call.tracee.call(number, arguments);
  if (blocks) fcntl(file.get(), F_SETFL, flags);
  return result;
}

Outcome wait_locally(Call& call, const Descriptor& file, short events, size_t done, int flags) {
  if ((flags & MSG_DONTWAIT) != 0 || (fcntl(file.get(), F_GETFL) & O_NONBLOCK) != 0) {
    return done > 0 ? answer_transferred(call, done, 0) : call.answer_idle(-EAGAIN);
  }
  if (call.has_timed_out()) return answer_transferred(call, done, -EAGAIN);
  const int64_t timeout = timeout_of(file, events);
  if (has_deliverable_signal(call.thread)) {
    return done > 0 || timeout != 0 ? answer_transferred(call, done, -EINTR) : call.interrupt();
  }
  // poll() does not show a full listener or recipient, nor how much there is to peek at.
  if (file.is_ready(events) && (done == 0 || (flags & MSG_PEEK) != 0)) return call.nap();
  const Deadline end = timeout == 0 ? Deadline{} : call.machine.clock.after(timeout);
  call.thread.idle_calls = 0;
  return call.park({.what = Wait::For::files,
                    .deadline = call.waited ? call.waited->deadline : end,
                    .files = {{call.integer(0), events, file}},
                    .transferred = done});
}

Outcome send_locally(Call& call, const Descriptor& file) {
  const Transfer transfer = transfer_of(call);
  if (transfer.error != 0) return call.answer(-transfer.error);
  for (size_t done = call.waited ? call.waited->transferred : 0;;) {
    const long sent = send_part(call, file, transfer, done);
    if (sent == -EAGAIN) return wait_locally(call, file, POLLOUT, done, flags_of(call));
    done += std::max(sent, 0L);
    if (sent <= 0 || done >= transfer.size) return answer_transferred(call, done, sent);
  }
}

Outcome receive_locally(Call& call, const Descriptor& file) {
  const Transfer transfer = transfer_of(call);
  const bool is_read = call.number == SYS_read || call.number == SYS_readv;
  if (transfer.error != 0 || (is_read && transfer.size == 0)) return call.answer(-transfer.error);
  const int flags = flags_of(call);
  const bool peeks = (flags & MSG_PEEK) != 0;
  const bool waits_for_all =
      (flags & MSG_WAITALL) != 0 && real_option<int>(file, SO_TYPE) == SOCK_STREAM;
  for (size_t done = call.waited && !peeks ? call.waited->transferred : 0;;) {
    stage_message(call, transfer, done, kRealAddress, sizeof(sockaddr_storage));
    const long size = transfer_message(call, SYS_recvmsg, kStagedHeader, flags);
    if (size == -EAGAIN && !file.is_ready(POLLRDHUP))
      return wait_locally(call, file, POLLIN, done, flags);
    if (size < 0) return answer_transferred(call, done, size == -EAGAIN ? 0 : size);
    const bool has_control = done == 0 && store_received_details(call, transfer);
    done += size;
    const bool wants_more = waits_for_all && size > 0 && done < transfer.size && !has_control;
    if (!wants_more || (peeks && file.is_ready(POLLRDHUP)))
      return answer_transferred(call, done, 0);
    if (peeks) return wait_locally(call, file, POLLIN, done, flags);
  }
}

Outcome send_file_locally(Call& call, const Descriptor& file) {
  const uint64_t count = call.arguments[3];
  for (size_t done = call.waited ? call.waited->transferred : 0;;) {
    call.arguments[3] = count - done;
    const long sent = call_without_blocking(call, file, SYS_sendfile, call.arguments);
    if (sent == -EAGAIN) return wait_locally(call, file, POLLOUT, done);
    done += std::max(sent, 0L);
    if (sent <= 0 || done >= count) return answer_transferred(call, done, sent);
  }
}

}  // namespace ordain::runner
