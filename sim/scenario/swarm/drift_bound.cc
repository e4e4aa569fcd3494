#include "sim/scenario/swarm/drift_bound.h"

#include <algorithm>

#include "sim/scenario/codec_model.h"
#include "sim/scenario/config_tables.h"

namespace ordain::default_swarm {
namespace {

std::optional<Range<int64_t>> drift_range_of(const Value& object, const Limits& limits) {
  const Value* written = object.find("drift_ppm");
  if (written == nullptr) return std::nullopt;
  Range<int64_t> out;
  Reading reading;
  Codec<Range<int64_t>>::read({*written, nullptr, "/drift_ppm"}, out, limits, reading);
  return reading.clean() ? std::optional(out) : std::nullopt;
}

}  // namespace

void DriftBound::cover(const Scenario& sample) {
  if (sample.tree.at_pointer("/clocks/drift_ppm") != nullptr)
    widen(sample.clocks.drift_low_ppm, sample.clocks.drift_high_ppm);
  if (const Value* swarm = sample.tree.find("swarm")) cover_swarm(*swarm);
}

void DriftBound::cover_swarm(const Value& swarm) {
  if (const auto most = drift_range_of(swarm, {0, -kLeastDrift})) widen(-most->high, most->high);
}

void DriftBound::widen(int64_t low, int64_t high) {
  const Range<int64_t> before = ppm_.value_or(Range<int64_t>{low, high});
  ppm_ = {std::min(before.low, low), std::max(before.high, high)};
}

bool DriftBound::confine(Value& rule, bool tolerates_skew) const {
  Value* clock = rule.find("clock");
  if (!ppm_ || clock == nullptr) return true;
  // A stopped clock exceeds any bound. But it affects only the wall clock, as a jump does.
  if (clock->find("freeze") != nullptr) return tolerates_skew;
  const auto usual = drift_range_of(*clock, {});
  if (!usual) return true;
  const Range<int64_t> both{std::max(usual->low, ppm_->low), std::min(usual->high, ppm_->high)};
  if (both.low >= both.high) return false;
  clock->set("drift_ppm", Codec<Range<int64_t>>::write(both));
  return true;
}

}  // namespace ordain::default_swarm
