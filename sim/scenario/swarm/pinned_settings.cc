#include "sim/scenario/swarm/pinned_settings.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/swarm/default_faults.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace {

// Returns nothing for the other parts of a delay's distribution, such as its ratio or its weights.
std::optional<int64_t> link_amount(const Value& value, const std::string& key) {
  if (key == "loss") {
    const std::optional<Ratio> loss = parse_ratio(value.text);
    return loss ? std::optional((int64_t{loss->num} << 31) / loss->den) : std::nullopt;
  }
  const std::optional<Duration> delay = parse_duration(value.text);
  return delay ? std::optional(delay->ns) : std::nullopt;
}

// Adds the amounts of each `key` in the value.
void find_link_amounts(Value& value, const std::string& key, bool is_within_key,
                       std::vector<Value*>& out) {
  if (is_within_key && link_amount(value, key)) out.push_back(&value);
  for (size_t i = 0; i < value.items.size(); ++i) {
    const bool is_key = !value.keys.empty() && value.keys[i].name == key;
    find_link_amounts(value.items[i], key, is_within_key || is_key, out);
  }
}

}  // namespace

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

void limit_swarm_links(Value& tree, const std::string& key) {
  Value *swarm = tree.find("swarm"), *network = tree.find("network");
  Value* own = network != nullptr ? network->find(key) : nullptr;
  if (swarm == nullptr || own == nullptr || (key != "delay" && key != "loss")) return;
  std::vector<Value*> given, sampled;
  find_link_amounts(*own, key, true, given);
  if (given.empty()) return;  // the loader reports it
  const auto is_less = [&](const Value* a, const Value* b) {
    return link_amount(*a, key) < link_amount(*b, key);
  };
  const Value* least = *std::min_element(given.begin(), given.end(), is_less);
  Value *faults = swarm->find("faults"), *ranges = swarm->find("config");
  for (size_t i = 0; faults != nullptr && i < faults->items.size(); ++i) {
    if (Value* link = faults->items[i].find("link")) find_link_amounts(*link, key, false, sampled);
  }
  if (Value* links = ranges != nullptr ? ranges->find("/network/links") : nullptr)
    find_link_amounts(*links, key, false, sampled);
  for (Value* amount : sampled) {
    if (is_less(amount, least)) *amount = *least;
  }
}

}  // namespace ordain
