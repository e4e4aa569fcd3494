// How much a program may use before the runner ends it. CPU times are in real nanoseconds.
#pragma once

#include <cstddef>
#include <cstdint>

namespace ordain::runner {

inline constexpr int64_t kMillisecond = 1'000'000;
inline constexpr int64_t kSecond = 1'000 * kMillisecond;
inline constexpr size_t kMebibyte = size_t{1} << 20;

struct Limits {
  int64_t cpu_between_calls = 3 * kSecond;
  // Each virtual second pays off one second of CPU time. This limit catches an endless loop whose
  // garbage collector reads the clock, and which therefore spreads over many steps.
  int64_t cpu_debt = 15 * kSecond;
  size_t calls_per_step = 200'000;
  size_t memory = 1024 * kMebibyte;  // really used, by all processes together
  size_t output_per_step = 16 * kMebibyte;
  size_t unread_input = 64 * kMebibyte;
  size_t disk_bytes = 512 * kMebibyte;  // without holes
  size_t disk_file_size = size_t{1} << 42;
  size_t folder_entries = 10'000;
  size_t disk_bytes_per_step = 256 * kMebibyte;  // written
  size_t threads = 2'000;
  size_t processes = 64;
};

}  // namespace ordain::runner
