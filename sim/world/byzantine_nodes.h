// Wraps a table in which some servers are Byzantine. A faulty server runs the protocol's own code,
// in one or two copies (Twins; Bano et al., OPODIS 2021), and tampers with what they send.
//
// - If all its choices are 0 (byzantine_choice.h), it does exactly what an honest server does.
// - Its sends are those of its first copy, except where a Deviation says otherwise.
// - Only the first copy has a disk, reports facts, and is shown. A crash ends the twin.
// - A copy that throws or crashes is silent until it is started again.
#pragma once

#include <array>
#include <map>

#include "sim/core/forwarding_table.h"
#include "sim/fault/action.h"
#include "sim/fault/byzantine_choice.h"
#include "sim/fault/message_memory.h"

namespace ordain {

class ByzantineNodes final : public ForwardingTable {
 public:
  // By timer and key, on the server's monotonic clock.
  using Deadlines = std::map<std::pair<uint8_t, uint64_t>, LocalTime>;

  explicit ByzantineNodes(std::unique_ptr<NodeTable> honest);

  // Makes the server faulty, or gives a faulty one other orders. Unset behaviours mean none.
  // `armed` has the timers of a server that was honest until now.
  void corrupt(uint32_t slot, NodeId node, const faults::Byzantine& fault, Deadlines armed = {});
  // Prepares for another run from the start, with the same faulty servers.
  void rewind();
  const MessageMemory& memory(uint32_t slot) const { return faulty_.at(slot).memory; }

  uint32_t size() const override { return size_; }
  std::unique_ptr<NodeTable> clone() const override;
  void boot(uint32_t slot, NodeId self, const Durable* disk) override;
  void start(uint32_t slot, const CtxSource& source) override;
  bool deliver(uint32_t slot, const Payload& message, NodeId from,
               const CtxSource& source) override;
  void timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& source) override;
  void act(uint32_t slot, const ActionCall* call, const CtxSource& source) override;

 private:
  class Step;

  struct Copy {
    uint32_t slot = 0;  // in the inner table, where twins follow the nodes
    bool runs = false;
    Deadlines deadlines{};
  };
  struct Server {
    NodeId node;
    faults::Byzantine fault{};
    Copy first{}, twin{};
    std::optional<uint64_t> epoch{};  // in which it has last considered a new twin
    MessageMemory memory{};
    std::array<uint32_t, kByzantineChoices> choices{}, deviations{};  // how many so far
    std::map<uint64_t, Copies> authors{};  // of its messages to faulty servers, by their hashes
  };

  Server* find(uint32_t slot);  // null for an honest one

  uint32_t size_;
  std::map<uint32_t, Server> faulty_;  // by slot
  uint64_t steps_ = 0;
};

}  // namespace ordain
