#include "tools/programs/runner/files/direct_io.h"

#include <fcntl.h>

#include <utility>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/description_marks.h"
#include "tools/programs/runner/files/durability.h"
#include "tools/programs/runner/filter.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {

// tmpfs accepts the flag and ignores it.
void set_direct(Call& call, int descriptor, bool is_set) {
  Machine& machine = call.machine;
  if (machine.has(quirk::unaligned_direct_writes) || (!is_set && !machine.uses_direct_io)) return;
  const Descriptor file = call.process.file(descriptor);
  if (is_in_shared_memory(machine, file.link())) return;
  machine.uses_direct_io = true;
  set_mark(file, DescriptionMark::direct, is_set);
  // A program may test for the flag before it clears it for an unaligned write.
  if (is_set && !std::exchange(call.process.traces_status_flags, true))
    add_filter(call, status_flags_filter());
}

bool is_direct(const Machine& machine, const Descriptor& file) {
  return machine.uses_direct_io && has_mark(file, DescriptionMark::direct);
}

Outcome report_status_flags(Call& call) {
  const Descriptor file = call.process.file(call.integer(0));
  if (!is_direct(call.machine, file)) return call.pass();
  return call.answer(fcntl(file.get(), F_GETFL) | O_DIRECT);
}

}  // namespace ordain::runner
