// Where pidfd_getfd is forbidden, a program sends its descriptors to the runner over a socket.
//
// The socket's number is the program's descriptor limit, so no call can allocate or replace it, and
// the filter refuses calls on it. The runner keeps each copy until the program closes the original.
#pragma once

#include "tools/programs/runner/os.h"
#include "tools/programs/runner/tracee.h"

namespace ordain::runner {

struct Lender {
  static Lender open();  // returns an empty one if pidfd_getfd works

  // Returns a copy of the descriptor, or an empty one if it is closed. The thread must rest.
  Descriptor borrow(Tracee& tracee, int descriptor) const;

  Descriptor runners_end{}, programs_end{};
  int number = -1;  // of the socket in the program
};

// Returns how many descriptors a program may have: kMostDescriptors, unless the host allows fewer.
uint64_t descriptor_limit();

}  // namespace ordain::runner
