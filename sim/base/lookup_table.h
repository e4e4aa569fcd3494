// A hash map that offers no iteration, so the order of its entries cannot reach a result.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>

namespace ordain {

template <class Key, class Value>
class LookupTable {
 public:
  // Returns null if the key has no value. Valid until the next add().
  const Value* find(const Key& key) const {
    const auto found = values_.find(key);
    return found == values_.end() ? nullptr : &found->second;
  }
  const Value& add(const Key& key, const Value& value) { return values_[key] = value; }
  uint64_t size() const { return values_.size(); }

 private:
  boost::unordered_flat_map<Key, Value> values_;
};

}  // namespace ordain
