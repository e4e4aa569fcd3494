#include "sim/core/choice.h"

#include <algorithm>

#include "sim/core/choice_hook.h"

namespace ordain {

void Choices::reseed(uint64_t seed) {
  for (size_t i = 0; i < keys_.size(); ++i) reseed_stream(static_cast<Stream>(i), seed);
}

void Choices::reseed_stream(Stream stream, uint64_t seed) {
  const auto index = static_cast<size_t>(stream);
  keys_[index] = derive_key(mix64(seed), index + 1);
}

void Choices::set_overrides(std::shared_ptr<const Overrides> overrides) {
  overrides_ = std::move(overrides);
  update();
  if (!overrides_) return;
  for (const auto& [site, value] : *overrides_) buggify_.overridden |= is_buggify(site);
}

void Choices::enable_buggify(Ratio rate) {
  buggify_.rate = rate;
  buggify_.key = derive_key(keys_[static_cast<size_t>(Stream::node)], kBuggifySite);
}

bool Choices::buggifies(const Site& site, uint64_t point) const {
  if (buggify_.delegated) return resolve(site, 2, 0) != 0;
  if (choice_hook != nullptr) choice_hook({site, 2, point, true});
  const bool enabled = below(draw(buggify_.key, point), 2) == 1;
  const uint64_t drawn = aspect_bits(bits(site.stream, site.a, site.b, site.ordinal), site.aspect);
  const bool fires = overridden(site, enabled && buggify_.rate.hit(drawn) ? 1 : 0) != 0;
  if (recording_ != nullptr) recording_->push_back({site, 2, fires ? 1U : 0U});
  buggify_points_[point] |= fires;
  return fires;
}

uint64_t Choices::misbehaves(const Site& site, uint64_t bound, uint64_t drawn) const {
  if (buggify_.delegated) return resolve(site, bound, 0);
  const uint64_t value = std::min(overridden(site, drawn), bound - 1);
  if (recording_ != nullptr) recording_->push_back({site, bound, value});
  return value;
}

uint64_t Choices::resolve(const Site& site, uint64_t bound, uint64_t drawn) const {
  if (choice_hook != nullptr) choice_hook({site, bound, drawn});
  uint64_t value = drawn;
  if (strategy_ == nullptr || !strategy_->answer(site, bound, value)) {
    if (overrides_) {
      if (const auto found = overrides_->find(site); found != overrides_->end()) {
        value = found->second;
      }
    }
  }
  if (bound != 0 && value >= bound) value = bound - 1;
  if (recording_ != nullptr) recording_->push_back({site, bound, value});
  return value;
}

}  // namespace ordain
