// Calls that read and change a process's user, which starts as root.
//
// A user is a number that the process reads back. Modes apply to all but root; see files/modes.h.
#include <linux/capability.h>

#include "tools/programs/runner/handlers.h"

namespace ordain::runner {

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

}  // namespace ordain::runner
