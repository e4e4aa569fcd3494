// Versions of a value and their vector clocks: DeCandia et al., "Dynamo: Amazon's Highly Available
// Key-value Store", SOSP 2007, section 4.4.
//
// A write replaces what its client had seen of the key. Its clock says what that was, so that
// whoever holds the older version, too, can forget it. Versions of which none replaces another were
// written without knowledge of each other: they stay side by side as siblings until a client that
// has read them all writes again.
//
// The paper's clocks count writes by the server that coordinated them. These count them by client,
// which is exact: two clients that write through one server, neither of whom has seen the other's
// value, get siblings, and a write that is sent again is the same write (Preguica et al., "Dotted
// Version Vectors", 2010, on what is lost otherwise).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/small_map.h"

namespace ordain::ring_store {

using Writer = uint64_t;

struct Clock {
  SmallMap<Writer, uint64_t> counts;  // of writes to the key that are known of
  BOOST_DESCRIBE_CLASS(Clock, (), (counts), (), ())

  uint64_t of(Writer writer) const;
  // Whether the other one knows of all that this one knows of.
  bool within(const Clock& other) const;
  void merge(const Clock& other);
};

struct Version {
  int64_t value = 0;
  Clock clock;
  BOOST_DESCRIBE_CLASS(Version, (), (value, clock), (), ())
};

// What there is of a key: none of the versions replaces another. Sorted by value, so that equal
// sets have one form. Merging takes any order and any number of repetitions.
struct Siblings {
  std::vector<Version> versions;
  BOOST_DESCRIBE_CLASS(Siblings, (), (versions), (), ())

  // False: nothing is new.
  bool add(const Version& version);
  bool merge(const Siblings& other);
};

std::string display_summary(const Siblings& siblings);

std::string display_name(const Clock& clock);  // "<c1:2 c3:1>"

}  // namespace ordain::ring_store
