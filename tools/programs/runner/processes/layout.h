// Gives a program the same addresses in every run and on every host.
//
// Containers do not let a process turn off address randomisation. The runner therefore moves each
// new image, and chooses the address of each later mapping. It reserves no address space.
#pragma once

#include <vector>

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

inline constexpr uint64_t kStackSize = 8 * kMebibyte;

struct MemoryRegion {
  uint64_t begin = 0, end = 0, file_offset = 0;
  bool is_executable = false;
  std::string name{};
  uint64_t protection = 0;  // as for mmap
  bool is_shared = false;
};
std::vector<MemoryRegion> memory_regions(const Tracee& tracee);  // in ascending order

// Returns whether programs keep the kernel's layout, with randomisation turned off. That is for
// the repros of old engines, and for kernels that cannot move a heap.
bool keeps_kernel_layout(EngineRules rules);

// Requires that the thread rests before its first instruction, and that the vDSO is mapped.
void move_image(Process& process, Tracee& tracee);

// These two make mmap and mremap for the program, and return the kernel's result.
long map_memory(Process& process, Tracee& tracee, Tracee::Arguments request);
long remap_memory(const Process& process, Tracee& tracee, const Tracee::Arguments& request);

}  // namespace ordain::runner
