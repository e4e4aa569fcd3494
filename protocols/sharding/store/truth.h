// The statements of the sharded store (sim/check/statements.h).
#pragma once

#include <vector>

#include "protocols/sharding/store/properties.h"
#include "sim/check/statements.h"

namespace ordain::sharded_store {

// The group serves the keys from `first` up to, but not including, `end`.
struct OwnedKeys {
  uint64_t first = 0;
  uint64_t end = 0;
  bool operator==(const OwnedKeys&) const = default;
  BOOST_DESCRIBE_CLASS(OwnedKeys, (), (first, end), (), ())
};

// States the largest ranges that each group serves, according to the property one_owner.
class KeyOwners {
 public:
  KeyOwners(commit::Placement first, uint32_t sites, Statements& initial);

  void operator()(const FactEvent& event, Statements& now);

 private:
  std::vector<OwnedKeys> ranges_of(NodeId group) const;
  void update(Statements& now);

  commit::Placement first_;
  OneOwner ledger_;
  std::vector<std::vector<OwnedKeys>> stated_;  // by group
};

}  // namespace ordain::sharded_store
