// O_DIRECT, whose real rules depend on the host. The runner removes the flag from the program's
// calls, and applies the rules of a disk with sectors of 512 bytes itself.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Notes whether the program has set the flag for a descriptor of one of the node's files.
void set_direct(Call& call, int descriptor, bool is_set);
bool is_direct(const Machine& machine, const Descriptor& file);

// Returns whether a direct write may have this offset or size.
constexpr bool is_sector_aligned(uint64_t bytes) { return bytes % 512 == 0; }

// Answers F_GETFL.
Outcome report_status_flags(Call& call);

}  // namespace ordain::runner
