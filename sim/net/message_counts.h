// What became of a run's messages.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace ordain {

// Of those dropped, `lost` are the network's own doing: loss, bursts, checksums, full queues.
struct MessageCounts {
  uint64_t sent = 0, delivered = 0, dropped = 0, duplicated = 0, lost = 0;
  uint64_t selected{}, delayed{};  // by the faults `drop` and `delay`
  uint64_t rejected{};             // those of `lost` that were corrupted, and failed their checksum
};

// Delivered messages that no handler took, by the receiver's kind and the message's type.
using UnhandledMessages = std::map<std::pair<std::string, std::string>, uint64_t>;

}  // namespace ordain
