// What the links of a run do to messages at the moment: the simulator's own network model, told to
// real processes. Each sender keeps to it before anything reaches a socket.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/describe.h"
#include "sim/net/network.h"

namespace ordain {

BOOST_DESCRIBE_STRUCT(Ratio, (), (num, den))
BOOST_DESCRIBE_STRUCT(Distribution::Row, (), (value, weight))
BOOST_DESCRIBE_STRUCT(Distribution, (), (kind, low, high, mean, slow_low, slow_high, slow, rows))
BOOST_DESCRIBE_STRUCT(Bursts, (), (every, length, loss))
BOOST_DESCRIBE_STRUCT(LinkConfig, (),
                      (delay, loss, duplicate, corrupt, corruption, bursts, fifo, bandwidth, queue))
BOOST_DESCRIBE_STRUCT(LinkRule, (), (from, to, config, id, settings))
BOOST_DESCRIBE_STRUCT(NetworkConfig, (), (all, links))

namespace live {

struct CutLinks {
  CutMode mode = CutMode::drop;
  std::vector<NodeId> from, to;
};
BOOST_DESCRIBE_STRUCT(CutLinks, (), (mode, from, to))

struct LinkFaults {
  NetworkConfig config;
  std::vector<CutLinks> cuts;
  bool healed = false;  // faults have ended, and so have the delays that they caused
};
BOOST_DESCRIBE_STRUCT(LinkFaults, (), (config, cuts, healed))

LinkFaults link_faults(const Network& network, uint32_t nodes);
// From now on the network does as it is told; its counters stay as they are.
void obey(const LinkFaults& faults, uint32_t nodes, Network& network);

}  // namespace live
}  // namespace ordain
