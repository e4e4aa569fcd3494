#include "sim/clock/clock.h"

#include <algorithm>

#include "sim/base/int128.h"

namespace ordain {
namespace {

constexpr int64_t kMillion = 1'000'000;

}  // namespace

int64_t Clock::ticks_since_base(Time now) const {
  const int64_t elapsed = now.ns - base_virtual_.ns;
  if (drift_ppm_ == 0) return elapsed;
  // Each step reads a clock. The two parts cannot overflow, so they need no slow 128-bit division.
  return elapsed + elapsed / kMillion * drift_ppm_ + elapsed % kMillion * drift_ppm_ / kMillion;
}

LocalTime Clock::read(Time now) const {
  return frozen_ ? base_local_ : LocalTime{base_local_.ns + ticks_since_base(now)};
}

Duration Clock::steps(Time now) const {
  return {base_local_.ns - base_monotonic_ - (frozen_ ? ticks_since_base(now) : 0)};
}

Duration Clock::to_virtual(Duration local) const {
  if (drift_ppm_ == 0 || local.ns <= 0) return std::min(local, kForever);
  const int64_t rate = kMillion + drift_ppm_;
  const int128 scaled = static_cast<int128>(local.ns) * kMillion;
  return {static_cast<int64_t>(std::min<int128>((scaled + rate - 1) / rate, kForever.ns))};
}

Duration Clock::rescaled(Duration rest, int64_t ppm) const {
  const int128 local = (static_cast<int128>(rest.ns) * (kMillion + ppm) + kMillion - 1) / kMillion;
  return to_virtual({static_cast<int64_t>(local)});
}

void Clock::rebase(Time now) {
  base_local_ = read(now);
  base_monotonic_ += ticks_since_base(now);
  base_virtual_ = now;
}

void Clock::jump(Time now, Duration by) {
  rebase(now);
  base_local_.ns += by.ns;
}

void Clock::set_drift(Time now, int64_t ppm) {
  rebase(now);
  drift_ppm_ = ppm;
}

void Clock::freeze(Time now) {
  rebase(now);
  frozen_ = true;
}

void Clock::thaw(Time now) {
  if (!frozen_) return;
  rebase(now);
  frozen_ = false;
}

}  // namespace ordain
