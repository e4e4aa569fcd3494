#include "sim/scenario/swarm/pinned_settings.h"

#include <algorithm>

#include "sim/scenario/swarm/default_faults.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {

bool pin_setting(Value& swarm, const std::string& pointer) {
  const auto overlaps = [pinned = pointer + "/"](const std::string& sampled) {
    return pinned.starts_with(sampled + "/") || sampled.starts_with(pinned);
  };
  bool removed = false;
  const auto remove = [&](Value& object, const std::string& key) {
    if (object.find(key) == nullptr) return;
    object.erase(key);
    removed = true;
  };
  for (const default_swarm::RangeRow& row : default_swarm::kRanges) {
    if (overlaps(row.setting)) remove(swarm, row.key);
  }
  if (overlaps("/disk/lying")) remove(swarm, "lying");  // the default swarm has no such range
  Value* ranges = swarm.find("config");
  for (size_t i = ranges == nullptr ? 0 : ranges->keys.size(); i-- > 0;) {
    const std::string name = ranges->keys[i].name;
    const std::vector<std::string> pointers = range_pointers(name, ranges->items[i]);
    if (std::any_of(pointers.begin(), pointers.end(), overlaps)) remove(*ranges, name);
  }
  return removed;
}

}  // namespace ordain
