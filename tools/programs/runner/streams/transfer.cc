#include "tools/programs/runner/streams/transfer.h"

#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <cstddef>

namespace ordain::runner {
namespace {

Transfer transfer_of_vector(const Call& call, uint64_t address, uint64_t count) {
  if (count > IOV_MAX) return {EINVAL};
  Transfer transfer{.buffers = std::vector<iovec>(count)};
  if (!call.tracee.read(address, transfer.buffers.data(), count * sizeof(iovec))) return {EFAULT};
  for (const iovec& buffer : transfer.buffers) {
    transfer.size += std::min<size_t>(buffer.iov_len, INT_MAX);
  }
  return transfer;
}

}  // namespace

Transfer transfer_of_header(const Call& call, uint64_t address, bool sends) {
  msghdr header{};
  if (!call.tracee.read(address, &header, sizeof header)) return {EFAULT};
  Transfer transfer =
      transfer_of_vector(call, reinterpret_cast<uint64_t>(header.msg_iov), header.msg_iovlen);
  transfer.name = header.msg_namelen == 0 ? 0 : reinterpret_cast<uint64_t>(header.msg_name);
  transfer.name_size = sends ? header.msg_namelen : address + offsetof(msghdr, msg_namelen);
  transfer.header = address;
  return transfer;
}

Transfer transfer_of(const Call& call) {
  const auto [number, address, size, flags, name, name_size] = call.arguments;
  if (call.number == SYS_readv || call.number == SYS_writev) {
    return transfer_of_vector(call, address, static_cast<uint32_t>(size));
  }
  if (call.number == SYS_recvmsg || call.number == SYS_sendmsg) {
    return transfer_of_header(call, address, call.number == SYS_sendmsg);
  }
  const bool has_name = call.number == SYS_recvfrom || call.number == SYS_sendto;
  return {0, {{reinterpret_cast<void*>(address), size}}, size, has_name ? name : 0, name_size};
}

int flags_of(const Call& call) {
  if (call.number == SYS_recvmsg || call.number == SYS_sendmsg) return call.integer(2);
  const bool is_plain = call.number == SYS_read || call.number == SYS_readv ||
                        call.number == SYS_write || call.number == SYS_writev;
  return is_plain ? 0 : call.integer(3);
}

std::vector<iovec> buffers_after(const Transfer& transfer, size_t skip, size_t most) {
  std::vector<iovec> parts;
  size_t left = most;
  for (const iovec& buffer : transfer.buffers) {
    const size_t skipped = std::min(skip, buffer.iov_len);
    const size_t size = std::min(left, buffer.iov_len - skipped);
    if (size > 0) parts.push_back({static_cast<char*>(buffer.iov_base) + skipped, size});
    skip -= skipped;
    left -= size;
  }
  return parts;
}

std::string bytes_to_write(const Call& call) {
  std::string out;
  for (const iovec& buffer : buffers_after(transfer_of(call), 0, kMebibyte)) {
    const size_t at = out.size();
    out.resize(at + buffer.iov_len);
    call.tracee.read(reinterpret_cast<uint64_t>(buffer.iov_base), &out[at], buffer.iov_len);
  }
  return out;
}

}  // namespace ordain::runner
