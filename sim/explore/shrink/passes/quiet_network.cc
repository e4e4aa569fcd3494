// Noise goes: loss, duplicates and damage by ratio, first all of it, then kind by kind; and disks
// and clocks that misbehave. A silent network is another schedule, so each is tried under several
// seeds.
#include "sim/explore/shrink/noise.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kQuietSeeds = 8;

void quiet_links(Search& search) {
  const std::optional<Value> silent = without_noise(search.best(), noise_kinds());
  if (!silent || search.first_of(with_seeds(*silent, kQuietSeeds))) return;
  for (const std::string& kind : noise_kinds()) {
    if (const auto quieter = without_noise(search.best(), {kind})) search.attempt(*quieter);
  }
}

}  // namespace

void quiet_network(Search& search) {
  quiet_links(search);
  for (const char* noisy : {"buggify", "disk", "clocks"}) {
    Value sound = search.best();
    if (sound.find(noisy) == nullptr) continue;
    sound.erase(noisy);
    search.first_of(with_seeds(sound, kQuietSeeds));
  }
}

}  // namespace ordain::shrinking
