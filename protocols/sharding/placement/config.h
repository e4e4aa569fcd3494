// The settings of the comparison of placements: those of a scenario's "config".
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "protocols/sharding/placement/mutants.h"
#include "protocols/sharding/ring_change.h"
#include "sim/base/describe.h"

namespace ordain::placement {

// remainder  a key's hash modulo the number of servers: what consistent hashing is there to replace
BOOST_DEFINE_FIXED_ENUM_CLASS(Method, uint8_t, ring, bounded, jump, rendezvous, maglev, remainder)

// How many requests there are for each key: one, or for the i-th key an i-th part of the first's.
BOOST_DEFINE_FIXED_ENUM_CLASS(Popularity, uint8_t, even, zipf)

struct Config : Planted<Mutant> {
  std::vector<Method> methods{Method::ring,       Method::bounded, Method::jump,
                              Method::rendezvous, Method::maglev,  Method::remainder};
  std::vector<NodeId> members;  // at the start; empty: all servers
  std::vector<sharding::RingChange> changes;

  uint32_t keys = 10'000;          // numbered ones
  std::vector<std::string> given;  // or these
  Popularity popularity = Popularity::even;

  uint32_t tokens = 100;
  std::vector<uint32_t> weights;  // of the first servers, in percent of `tokens`
  uint32_t bound = 125;           // of bounded: a server's load at most, in percent of the mean
  uint32_t most = 200;            // what is demanded of the others
  bool details = false;           // whether each token and each key is told
  uint32_t replicas = 1;          // hosts of each key on the ring

  // Filled in by the registration.
  uint32_t servers = 0;
};

}  // namespace ordain::placement
