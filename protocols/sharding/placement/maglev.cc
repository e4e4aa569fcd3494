#include "protocols/sharding/placement/maglev.h"

#include <algorithm>

namespace ordain::placement {
namespace {

constexpr uint32_t kFree = ~uint32_t{0};

// In the order of their numbers, so that everybody fills the same table.
std::vector<MaglevOrder> orders_of(std::vector<uint32_t> nodes) {
  std::sort(nodes.begin(), nodes.end());
  std::vector<MaglevOrder> out;
  for (const uint32_t node : nodes) {
    const uint64_t name = mix64(node + 1);
    out.push_back({node, draw(name, 0) % Maglev::kSize, draw(name, 1) % (Maglev::kSize - 1) + 1});
  }
  return out;
}

}  // namespace

Maglev::Maglev(std::vector<uint32_t> nodes) : Maglev(orders_of(std::move(nodes)), kSize) {}

Maglev::Maglev(const std::vector<MaglevOrder>& orders, uint32_t size) : table_(size, kFree) {
  std::vector<uint64_t> next;  // the entry that each node will try
  for (const MaglevOrder& order : orders) next.push_back(order.offset % size);
  for (uint32_t filled = 0; filled < size; ++filled) {
    const size_t turn = filled % orders.size();
    uint64_t& entry = next[turn];
    const uint64_t skip = orders[turn].skip % size;
    while (table_[entry] != kFree) entry = entry + skip < size ? entry + skip : entry + skip - size;
    table_[entry] = orders[turn].node;
  }
}

}  // namespace ordain::placement
