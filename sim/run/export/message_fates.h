// What became of each message of a trace: which send a delivery or a drop belongs to, and how a
// send ended. Taken event by event, so that nobody has to keep the trace for it.
#pragma once

#include <cstdint>
#include <limits>
#include <vector>

#include "sim/base/number_map.h"
#include "sim/core/trace.h"

namespace ordain {

class MessageFates {
 public:
  static constexpr uint32_t kNone = std::numeric_limits<uint32_t>::max();

  // The next event of a trace; requires fewer than 2^32 - 1 of them.
  void take(const TraceEvent& event);

  // By the events' places in the trace, from 0. Of a send: the first delivery of a copy, else its
  // drop, else kNone (still on its way). Of a deliver, drop, duplicate or corrupt: its send, or
  // kNone where it was sent before the trace began. Of all others kNone.
  const std::vector<uint32_t>& other_ends() const { return other_ends_; }
  bool is_delivered(uint32_t send) const { return other_ends_[send] != kNone && !lost_[send]; }

 private:
  // The messages of a link are numbered one by one. A node's own to itself all have the number 0
  // and arrive in the order in which they left.
  struct Link {
    uint64_t first = 0;  // number of the first one that is known
    std::vector<uint32_t> sends;
    uint32_t arrived = 0;  // of those to itself
  };

  Link& link(NodeId from, NodeId to);
  static uint32_t send_of(const TraceEvent& event, uint64_t n, Link& link);

  NumberMap numbers_;  // of links, by their ends
  std::vector<Link> links_;
  std::vector<uint32_t> other_ends_;
  std::vector<bool> lost_;  // whether a send's end is a drop
};

}  // namespace ordain
