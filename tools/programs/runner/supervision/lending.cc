#include "tools/programs/runner/supervision/lending.h"

#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>

#include "tools/programs/runner/network/network.h"
#include "tools/programs/runner/supervision/probe.h"

namespace ordain::runner {
namespace {

// A message with one descriptor, laid out so that it can be placed in either process.
struct LentFile {
  void point_into(uint64_t self) {
    message.msg_control = reinterpret_cast<void*>(self + offsetof(LentFile, length));
    message.msg_controllen = length;
  }

  msghdr message{};
  size_t length = CMSG_LEN(sizeof(int));  // this and the next two are a cmsghdr
  int level = SOL_SOCKET, type = SCM_RIGHTS, number = -1, padding = 0;
};

}  // namespace

Lender Lender::open() {
  if (has_pidfd_getfd()) return {};
  int ends[2];
  checked(socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, ends), "create a socket pair");
  return {Descriptor(ends[0]), Descriptor(ends[1]), static_cast<int>(descriptor_limit())};
}

Descriptor Lender::borrow(Tracee& tracee, int descriptor) const {
  constexpr size_t kMostKept = 128;
  constexpr char kAction[] = "inspect a program's file";
  // A handler may have staged its arguments at the start of the scratch area.
  constexpr uint64_t kAt = vdso::kBase + vdso::kSize - sizeof(LentFile);
  if (descriptor < 0 || descriptor >= number) return {};
  Tracee::LentFiles& kept = tracee.lent_files();
  if (const auto found = kept.find(descriptor); found != kept.end()) return found->second;
  if (kept.size() >= kMostKept) kept.clear();

  LentFile sent{.number = descriptor}, received;
  sent.point_into(kAt);
  tracee.put(kAt, sent);
  const SignalSet mask = tracee.blocked_signals();
  tracee.block_signals(~SignalSet{0});  // pending signals must stay pending
  const long result = tracee.call(SYS_sendmsg, {uint64_t(number), kAt, MSG_DONTWAIT});
  tracee.block_signals(mask);
  if (result == -EBADF) return {};
  errno = static_cast<int>(-result);
  checked(result, kAction);
  received.point_into(reinterpret_cast<uint64_t>(&received));
  checked(recvmsg(runners_end.get(), &received.message, MSG_DONTWAIT | MSG_CMSG_CLOEXEC), kAction);
  errno = EMFILE;  // the only reason for a message without its descriptor
  return kept[descriptor] = Descriptor(checked(received.number, kAction));
}

uint64_t descriptor_limit() {
  static const uint64_t most = [] {
    rlimit limit{};
    getrlimit(RLIMIT_NOFILE, &limit);
    return std::min<uint64_t>(kMostDescriptors, limit.rlim_max - (has_pidfd_getfd() ? 0 : 1));
  }();
  return most;
}

}  // namespace ordain::runner
