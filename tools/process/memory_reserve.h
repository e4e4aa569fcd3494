// Address space that is set aside at the start and released when an allocation fails, so that the
// program can still report its result under a limit such as `ulimit -v`.
#pragma once

namespace ordain {

void keep_memory_reserve();

}  // namespace ordain
