// What a server keeps, by position, and the hash tree over it by which two servers find out in what
// they differ (Merkle, 1987; DeCandia et al., 4.7).
//
// The tree of a range is that of its two halves; one key alone is a leaf. It is worked out when it
// is asked for, so nothing has to be kept up to date.
#pragma once

#include <map>
#include <utility>

#include "protocols/sharding/ring/siblings.h"
#include "protocols/sharding/ring/topology.h"
#include "sim/core/payload.h"

namespace ordain::ring_store {

struct Kept {
  uint64_t key = 0;
  Payload siblings;    // never empty
  NodeBits confirmed;  // owners that are known to have just this, where it is handed over to them
  BOOST_DESCRIBE_CLASS(Kept, (), (key, siblings, confirmed), (), ())

  // For stories, which know keys and not their positions (sim/core/state_shape.h).
  static constexpr bool kFoundByKey = true;
  struct Printed {
    uint64_t key = 0;
    Siblings siblings;
    NodeBits confirmed;
    BOOST_DESCRIBE_CLASS(Printed, (), (key, siblings, confirmed), (), ())
  };
  using JsonShape = Printed;
};

using Store = std::map<uint64_t, Kept>;
using Places = std::pair<Store::const_iterator, Store::const_iterator>;

// What lies in the range, from the first to beyond the last.
inline Places within(const Store& store, Range range) {
  if (range.last < range.first) return {store.end(), store.end()};
  const auto first = store.lower_bound(range.first);
  const bool is_empty = first == store.end() || first->first > range.last;
  return {first, is_empty ? first : store.upper_bound(range.last)};
}

// A node of the tree.
struct Summary {
  Range range;
  uint64_t hash = 0;
  BOOST_DESCRIBE_CLASS(Summary, (), (range, hash), (), ())
};

// The mutant `tree_of_keys` leaves out what a key's versions are.
Summary summary_of(const Store& store, Range range, const Config& config);

// Requires more than one position.
inline std::pair<Range, Range> halves(Range range) {
  const uint64_t middle = range.first + (range.last - range.first) / 2;
  return {{range.first, middle}, {middle + 1, range.last}};
}

}  // namespace ordain::ring_store
