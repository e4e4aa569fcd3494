#include "tools/programs/runner/processes/process_handles.h"

#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/process_files.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {

long open_process_handle(Call& call, int id, int flags) {
  if (id <= 0 || (flags & ~O_NONBLOCK) != 0) return -EINVAL;
  const auto found = call.machine.processes.find(id);
  if (found == call.machine.processes.end()) return -ESRCH;
  const Process& process = found->second;
  if (process.status && process.parent == 0) return -ESRCH;  // reaped
  const long result = call.tracee.call(SYS_pipe2, {vdso::kScratch, uint64_t(flags | O_CLOEXEC)});
  if (result < 0) return result;
  const auto [reader, writer] = call.tracee.get<std::array<int, 2>>(vdso::kScratch);
  call.machine.process_handles.push_back({id, call.process.file(writer)});
  call.tracee.call(SYS_close, {uint64_t(writer)});
  update_process_handles(call.machine, process);
  return reader;
}

std::optional<int> process_of_handle(const Call& call, int number) {
  const auto identity = call.process.file(number).identity();
  for (const ProcessHandle& handle : call.machine.process_handles) {
    if (handle.writer.identity() == identity) return handle.process;
  }
  return std::nullopt;
}

Outcome signal_through_handle(Call& call) {
  std::optional<int> id = process_of_handle(call, call.integer(0));
  if (!id) {  // a process's directory in /proc serves too
    const auto in =
        split_process_path(call.machine, place_of_descriptor(call, call.integer(0)).path);
    if (!in || in->is_in_task || !in->rest.empty()) return call.answer(-EBADF);
    id = in->thread;
  }
  return signal_processes(call, *id, 0, call.integer(1));
}

void update_process_handles(Machine& machine, const Process& process) {
  std::erase_if(machine.process_handles, [](const ProcessHandle& it) { return it.is_closed(); });
  for (ProcessHandle& handle : machine.process_handles) {
    if (handle.process != process.id || !process.status) continue;
    if (!std::exchange(handle.is_readable, true))
      checked(write(handle.writer.get(), "", 1), "report the end of a process");
  }
}

}  // namespace ordain::runner
