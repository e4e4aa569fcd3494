// A hash map from a 64-bit number, or from two 32-bit numbers, to a 32-bit one. It offers no
// iteration, so the order of its entries cannot reach a result.
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>

namespace ordain {

class NumberMap {
 public:
  static constexpr uint32_t kNone = ~uint32_t{0};

  // The number of the pair, or kNone.
  uint32_t find(uint32_t a, uint32_t b) const { return find(pair(a, b)); }
  uint32_t find(uint64_t key) const {
    const auto found = numbers_.find(key);
    return found == numbers_.end() ? kNone : found->second;
  }
  // Requires that the pair has no number yet.
  void add(uint32_t a, uint32_t b, uint32_t value) { at(pair(a, b)) = value; }
  // The number of `key`, inserted as kNone when new. Valid until the next insertion.
  uint32_t& at(uint64_t key) { return numbers_.try_emplace(key, kNone).first->second; }

  void clear() { numbers_.clear(); }

  // An estimate, because a limit on memory must not depend on how a version of Boost grows tables.
  uint64_t bytes() const { return uint64_t{32} * numbers_.size(); }

 private:
  static uint64_t pair(uint32_t a, uint32_t b) { return (uint64_t{a} << 32) | b; }

  boost::unordered_flat_map<uint64_t, uint32_t> numbers_;
};

}  // namespace ordain
