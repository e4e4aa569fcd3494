#include "sim/platform/line_counters.h"

#include <unistd.h>

#include <cerrno>

#include "sim/platform/platform.h"

namespace ordain::platform {

#ifdef __ELF__
// These are null unless the compiler has linked its library for coverage.
[[gnu::weak]] void gcov_dump() asm("__gcov_dump");
[[gnu::weak]] void gcov_exit() asm("__gcov_exit");  // GCC always links this one
[[gnu::weak]] void gcov_reset() asm("__gcov_reset");
[[gnu::weak]] int llvm_profile_write() asm("__llvm_profile_write_file");
[[gnu::weak]] void llvm_profile_reset() asm("__llvm_profile_reset_counters");
#else
constexpr void (*gcov_dump)() = nullptr, (*gcov_exit)() = nullptr, (*gcov_reset)() = nullptr;
constexpr void (*llvm_profile_write)() = nullptr, (*llvm_profile_reset)() = nullptr;
#endif

namespace {

// By default LLVM appends to its file without a lock, so the children take turns.
int line_counters_lock() {
  static const int file = make_anonymous_file();
  return file;
}

}  // namespace

bool has_line_counters() {
  return gcov_dump != nullptr || gcov_exit != nullptr || llvm_profile_write != nullptr;
}

pid_t fork_with_line_counters() {
  if (has_line_counters()) line_counters_lock();
  const pid_t child = ::fork();
  if (child == 0 && gcov_reset != nullptr) gcov_reset();
  if (child == 0 && llvm_profile_reset != nullptr) llvm_profile_reset();
  return child;
}

void save_line_counters() {
  if (!has_line_counters()) return;
  while (::lockf(line_counters_lock(), F_LOCK, 0) < 0 && errno == EINTR) {
  }
  if (gcov_dump != nullptr) {
    gcov_dump();
  } else if (gcov_exit != nullptr) {
    gcov_exit();
  }
  if (llvm_profile_write != nullptr) llvm_profile_write();
}

}  // namespace ordain::platform
