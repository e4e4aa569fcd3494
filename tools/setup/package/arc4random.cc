// Defines arc4random for the tarball's program. The static libstdc++ refers to it for
// std::random_device, but glibc has it only since 2.36, and the tarball must run on 2.35.
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

extern "C" uint32_t arc4random() noexcept {
  uint32_t value = 0;
  if (getentropy(&value, sizeof value) != 0) std::abort();  // as glibc's does
  return value;
}
