// How much a program may use before the runner ends it, and the keys that change these limits.
#pragma once

#include <compare>
#include <cstdint>
#include <span>

namespace ordain {

// Sizes are in bytes, and CPU times in real nanoseconds.
struct ProgramLimits {
  static constexpr uint64_t kSecond = 1'000'000'000, kMebibyte = uint64_t{1} << 20;

  uint64_t cpu_between_calls = 3 * kSecond;
  // Each virtual second pays off one second of CPU time, and progress pays off all of it. This
  // limit catches an endless loop whose garbage collector reads the clock, and which therefore
  // spreads over many steps.
  uint64_t cpu_debt = 15 * kSecond;
  uint64_t calls_per_step = 200'000;
  uint64_t memory = 1024 * kMebibyte;  // really used, by all processes together
  uint64_t output_per_step = 16 * kMebibyte;
  uint64_t unread_input = 64 * kMebibyte;
  uint64_t disk_bytes = 512 * kMebibyte;  // without holes
  uint64_t disk_file_size = uint64_t{1} << 42;
  uint64_t folder_entries = 10'000;
  uint64_t disk_bytes_per_step = 256 * kMebibyte;  // written
  uint64_t threads = 2'000;
  uint64_t processes = 64;

  auto operator<=>(const ProgramLimits&) const = default;
};

using ProgramLimit = uint64_t ProgramLimits::*;

struct ProgramLimitKey {
  uint64_t value_in(const ProgramLimits& limits) const { return limits.*limit / unit; }
  uint64_t most() const { return 1000 * value_in({}); }

  const char* name;
  ProgramLimit limit;
  uint64_t unit;
  const char* about;
};

std::span<const ProgramLimitKey> program_limit_keys();

}  // namespace ordain
