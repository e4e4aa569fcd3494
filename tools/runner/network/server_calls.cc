// What servers need besides sockets: a user other than root, and System V shared memory.
//
// A user is only a number that the process reads back. It changes no permission.
#include <linux/capability.h>
#include <sys/ipc.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include "tools/runner/network/socket_call.h"

namespace ordain::runner {
namespace {

// The real, effective and saved ids are one, which the last argument other than -1 sets.
Outcome change_identity(Call& call, uint32_t& id, size_t arguments) {
  const bool is_final = arguments == 1;  // programs check that they cannot become root again
  if (is_final && call.process.user != 0 && uint32_t(call.integer(0)) != id) {
    return call.answer(-EPERM);
  }
  for (size_t index = 0; index < arguments; ++index) {
    if (call.integer(index) != -1) id = call.integer(index);
  }
  return call.answer(0);
}

Outcome report_identity(Call& call, uint32_t id) {
  call.tracee.put(call.arguments[0], id);
  call.tracee.put(call.arguments[1], id);
  return call.answer_with(call.arguments[2], id);
}

Outcome report_no_capabilities(Call& call) {
  call.tracee.put(call.arguments[0], uint32_t{_LINUX_CAPABILITY_VERSION_3});
  call.tracee.put(call.arguments[1], std::array<__user_cap_data_struct, 2>{});
  return call.answer(0);
}

Outcome create_segment(Call& call) {
  Machine& machine = call.machine;
  if (call.integer(0) != IPC_PRIVATE && (call.integer(2) & IPC_CREAT) == 0) {
    return call.refuse(ENOENT, "", "only children can share a segment; map a file instead");
  }
  const int id = machine.next_id++;
  machine.segments[id] = call.arguments[1];
  return call.answer(id);
}

// A segment is anonymous memory, so only the children of the process that attaches it can share it.
Outcome attach_segment(Call& call) {
  const auto segment = call.machine.segments.extract(call.integer(0));
  if (!segment) return call.refuse(EINVAL, "", "a segment can be attached only once");
  call.process.shares_memory = true;
  return call.answer(
      call.tracee.call(SYS_mmap, {call.arguments[1], segment.mapped(), PROT_READ | PROT_WRITE,
                                  MAP_SHARED | MAP_ANONYMOUS, ~0UL, 0}));
}

}  // namespace

Outcome handle_server_call(Call& call) {
  Process& process = call.process;
  switch (call.number) {
    case SYS_getuid:
    case SYS_geteuid:
      return call.answer(process.user);
    case SYS_getgid:
    case SYS_getegid:
      return call.answer(process.user_group);
    case SYS_getresuid:
    case SYS_getresgid:
      return report_identity(call,
                             call.number == SYS_getresuid ? process.user : process.user_group);
    case SYS_setuid:
    case SYS_setreuid:
    case SYS_setresuid:
      return change_identity(call, process.user, call.number == SYS_setuid ? 1 : 2);
    case SYS_setgid:
    case SYS_setregid:
    case SYS_setresgid:
      return change_identity(call, process.user_group, call.number == SYS_setgid ? 1 : 2);
    case SYS_capget:
      return report_no_capabilities(call);
    case SYS_shmget:
      return create_segment(call);
    case SYS_shmat:
      return attach_segment(call);
    case SYS_shmdt:
      return call.answer(0);
    case SYS_shmctl:
      return call.answer(call.integer(1) == IPC_RMID ? 0 : -EINVAL);
    default:
      return Outcome::unknown;
  }
}

}  // namespace ordain::runner
