// Questions about the computer, which have fixed answers, and random bytes from the seed.
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include <algorithm>

#include "tools/runner/call.h"

namespace ordain::runner {
namespace {

Outcome answer_getrandom(Call& call) {
  const std::string bytes = call.machine.random.bytes(std::min(call.arguments[1], kMebibyte));
  const bool stored = call.tracee.write(call.arguments[0], bytes);
  return call.answer(stored ? static_cast<long>(bytes.size()) : -EFAULT);
}

Outcome answer_sysinfo(Call& call) {
  struct sysinfo info {};
  info.uptime = call.machine.clock.monotonic() / kSecond;
  info.totalram = info.freeram = 2048 * kMebibyte;
  info.mem_unit = info.procs = 1;
  return call.answer_with(call.arguments[0], info);
}

Outcome answer_uname(Call& call) {
  utsname names{"Linux", "node", "6.1.0", "#1 SMP", "x86_64", "(none)"};
  if (const std::optional<Network>& network = call.machine.network) {
    names.nodename[network->place->self.name.copy(names.nodename, sizeof names.nodename - 1)] = 0;
  }
  return call.answer_with(call.arguments[0], names);
}

Outcome use_resource_limit(Call& call) {
  if (call.integer(0) != call.process.id) {
    return call.refuse(ESRCH, "", "a node can use only its own limits");
  }
  call.arguments[0] = 0;
  return call.answer(call.tracee.call(call.number, call.arguments));
}

}  // namespace

Outcome handle_host_call(Call& call) {
  switch (call.number) {
    case SYS_getrandom:
      return answer_getrandom(call);
    case SYS_uname:
      return answer_uname(call);
    case SYS_sysinfo:
      return answer_sysinfo(call);
    case SYS_sched_getaffinity:  // one processor
      if (call.arguments[1] < sizeof(uint64_t)) return call.answer(-EINVAL);
      return call.answer(call.tracee.put(call.arguments[2], uint64_t{1}) ? 8 : -EFAULT);
    case SYS_getcpu:
      call.tracee.put(call.arguments[0], 0);
      call.tracee.put(call.arguments[1], 0);
      return call.answer(0);
    case SYS_getresuid:
    case SYS_getresgid:
      call.tracee.put(call.arguments[0], 0);
      call.tracee.put(call.arguments[1], 0);
      return call.answer_with(call.arguments[2], 0);
    case SYS_sched_getparam:
      return call.answer_with(call.arguments[1], 0);
    case SYS_sched_getscheduler:
    case SYS_sched_get_priority_min:
    case SYS_sched_get_priority_max:
      return call.answer(0);
    case SYS_getpriority:
      return call.answer(20);  // a nice value of 0
    case SYS_getrusage:
      return call.answer_with(call.arguments[1], rusage{});
    case SYS_times:
      call.tracee.put(call.arguments[0], tms{});
      return call.answer(call.machine.clock.monotonic() / (10 * kMillisecond));
    case SYS_prlimit64:
      return use_resource_limit(call);
    default:
      return Outcome::unknown;
  }
}

}  // namespace ordain::runner
