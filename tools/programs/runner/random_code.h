// Hides RDRAND and RDSEED on a processor that cannot trap CPUID.
//
// In a file that uses either instruction, each CPUID that asks for them is replaced by a trap when
// the file is mapped. Instructions are recognised by sequences of bytes, so no symbols are needed.
#pragma once

#include "tools/programs/runner/layout.h"

namespace ordain::runner {

inline constexpr uint16_t kReplacedCpuid = 0x320F;  // RDMSR, which always faults in a program

// Patches a new mapping of the file that `link` names in the process's folder in /proc. Adds the
// file to Machine::real_randomness if it uses the instructions and has no recognised CPUID.
void hide_random_instructions(Machine& machine, const Tracee& tracee, const std::string& link,
                              const MemoryRegion& code);

}  // namespace ordain::runner
