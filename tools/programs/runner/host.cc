// Questions about the computer, which have fixed answers, and random bytes from the seed.
#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include <algorithm>

#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {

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
  utsname names{"Linux", "node", "6.1.0", "#1 SMP", "", "(none)"};
  std::string_view(processor::kHost.kernel_name).copy(names.machine, sizeof names.machine - 1);
  if (const std::optional<Network>& network = call.machine.network) {
    names.nodename[network->place->self.name.copy(names.nodename, sizeof names.nodename - 1)] = 0;
  }
  return call.answer_with(call.arguments[0], names);
}

Outcome use_resource_limit(Call& call) {
  if (call.integer(0) == 0) return set_descriptor_limit(call, 2);  // the filter allows the others
  if (call.integer(0) != call.process.id) {
    return call.refuse(ESRCH, "", "a node can use only its own limits");
  }
  call.arguments[0] = 0;
  return call.answer(call.tracee.call(call.number, call.arguments));
}

// Servers ask for more descriptors than they use. The request succeeds for every user, and the real
// limit stays.
Outcome set_descriptor_limit(Call& call, size_t limit) {
  if (call.arguments[limit] == 0) return call.pass();
  auto wanted = call.tracee.get<rlimit>(call.arguments[limit]);
  wanted = {std::min<rlim_t>(wanted.rlim_cur, descriptor_limit()), descriptor_limit()};
  call.tracee.put(vdso::kScratch, wanted);
  call.arguments[limit] = vdso::kScratch;
  return call.answer(call.tracee.call(call.number, call.arguments));
}

Outcome answer_affinity(Call& call) {
  if (call.integer(0) < 0) return call.answer(-ESRCH);
  if (call.arguments[1] < sizeof(uint64_t)) return call.answer(-EINVAL);
  const uint64_t all = (uint64_t{1} << call.machine.processors) - 1;
  return call.answer(call.tracee.put(call.arguments[2], all) ? 8 : -EFAULT);
}

// Every thread has the default policy. As in a container, it may not have a real-time one.
Outcome use_scheduling_policy(Call& call) {
  if (call.integer(0) < 0) return call.answer(-EINVAL);
  if (call.number == SYS_sched_getparam) return call.answer_with(call.arguments[1], 0);
  if (call.number != SYS_sched_setscheduler && call.number != SYS_sched_setparam)
    return call.answer(0);
  const int policy = call.number == SYS_sched_setscheduler ? call.integer(1) : SCHED_OTHER;
  return policy == SCHED_FIFO || policy == SCHED_RR ? call.refuse_quietly(EPERM) : call.answer(0);
}

Outcome answer_getcpu(Call& call) {
  call.tracee.put(call.arguments[0], 0);
  call.tracee.put(call.arguments[1], 0);
  return call.answer(0);
}

Outcome answer_usage(Call& call) {
  const int who = call.integer(0);
  if (who < RUSAGE_CHILDREN || who > RUSAGE_THREAD) return call.answer(-EINVAL);
  note_cpu_reading(call);
  const int64_t time = who == RUSAGE_THREAD ? call.thread.cpu_time : call.process.cpu_time;
  rusage usage{};
  if (who != RUSAGE_CHILDREN) usage.ru_utime = {time / kSecond, time % kSecond / 1000};
  return call.answer_with(call.arguments[1], usage);
}

Outcome answer_times(Call& call) {
  note_cpu_reading(call);
  call.tracee.put(call.arguments[0], tms{call.process.cpu_time / (10 * kMillisecond), 0, 0, 0});
  return call.answer(call.machine.clock.monotonic() / (10 * kMillisecond));
}

}  // namespace ordain::runner
