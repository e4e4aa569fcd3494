// The runner's units, and its name for a program's limits.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/core/program_limits.h"

namespace ordain::runner {

inline constexpr int64_t kMillisecond = 1'000'000;
inline constexpr int64_t kSecond = 1'000 * kMillisecond;
inline constexpr size_t kMebibyte = size_t{1} << 20;

using Limits = ProgramLimits;

}  // namespace ordain::runner
