// The long-fork workload.
#include <algorithm>
#include <map>

#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

// The reads of one group, sorted by how many keys were seen: each must see all that the one before
// it saw.
void check_chain(ObjectCheck& check, std::vector<std::pair<Value, uint32_t>>& seen) {
  std::sort(seen.begin(), seen.end(), [](const auto& a, const auto& b) {
    const size_t x = a.first.items().size(), y = b.first.items().size();
    return x != y ? x < y : a.second < b.second;
  });
  for (size_t i = 1; i < seen.size(); ++i) {
    const std::vector<Value>& less = seen[i - 1].first.items();
    const std::vector<Value>& more = seen[i].first.items();
    if (!std::includes(more.begin(), more.end(), less.begin(), less.end()))
      check.violation("long fork", {seen[i - 1].second, seen[i].second},
                      check.describe(seen[i - 1].second) + " and " +
                          check.describe(seen[i].second) + " saw writes in opposite orders");
  }
}

}  // namespace

void check_long_fork(ObjectCheck& check) {
  std::map<Value, std::vector<std::pair<Value, uint32_t>>> groups;  // by the keys read
  for (const uint32_t i : check.reads()) {
    check.count_observation();
    std::vector<Value> keys, present;
    for (const Value& micro : check.op(i).result.items()) {
      if (micro.items().size() != 3)
        check.refuse(i, "a read of a group must be a list of [:r key value]");
      keys.push_back(micro.items()[1]);
      const Value& value = micro.items()[2];
      if (!value.is_nil() && value != check.initial()) present.push_back(micro.items()[1]);
    }
    if (keys.size() > 1)
      groups[Value::set(std::move(keys))].emplace_back(Value::set(std::move(present)), i);
  }
  for (auto& [keys, seen] : groups) check_chain(check, seen);
}

}  // namespace ordain::check::workload
