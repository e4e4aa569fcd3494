#include "sim/scenario/newer_properties.h"

#include <algorithm>
#include <map>

namespace ordain {

std::vector<std::string> newer_properties(const std::string& expected,
                                          const std::vector<const Protocol*>& protocols,
                                          const Value* list) {
  std::map<std::string, uint32_t> since;
  for (const Protocol* protocol : protocols) {
    for (const PropertyEntry& property : protocol->properties) {
      since[property.name] = std::max(since[property.name], property.since);
    }
  }
  const uint32_t known = since[expected];
  if (list != nullptr) {
    for (const Value& named : list->items) since.erase(named.text);
  }
  std::vector<std::string> out;
  for (const auto& [name, release] : since) {
    if (release > known) out.push_back(name);
  }
  return out;
}

}  // namespace ordain
