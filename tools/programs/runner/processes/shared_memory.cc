// System V shared memory.
#include <sys/ipc.h>
#include <sys/mman.h>

#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {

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
  return call.answer(map_memory(call.process, call.tracee,
                                {call.arguments[1], segment.mapped(), PROT_READ | PROT_WRITE,
                                 MAP_SHARED | MAP_ANONYMOUS, ~0UL, 0}));
}

}  // namespace ordain::runner
