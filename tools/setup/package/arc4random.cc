// Defines arc4random for the tarball's program. The static libstdc++ and libarchive refer to it,
// but glibc has it only since 2.36, and the tarball must run on 2.35.
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

// getentropy gives at most 256 bytes; libarchive asks only for the salt of an encrypted archive.
extern "C" void arc4random_buf(void* buffer, size_t size) noexcept {
  if (getentropy(buffer, size) != 0) std::abort();  // as glibc's does
}

extern "C" uint32_t arc4random() noexcept {
  uint32_t value = 0;
  arc4random_buf(&value, sizeof value);
  return value;
}
