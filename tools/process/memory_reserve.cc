#include "tools/process/memory_reserve.h"

#include <atomic>
#include <cstdlib>
#include <new>

namespace ordain {
namespace {

constexpr size_t kReserveBytes = size_t{16} << 20;  // never touched, so not resident
std::atomic<void*> memory_reserve = nullptr;

[[noreturn]] void release_memory_reserve() {
  std::free(memory_reserve.exchange(nullptr));
  throw std::bad_alloc();
}

}  // namespace

void keep_memory_reserve() {
  std::free(memory_reserve.exchange(std::malloc(kReserveBytes)));
  std::set_new_handler(release_memory_reserve);
}

}  // namespace ordain
