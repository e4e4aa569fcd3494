// What a node sends: through the scenario's links, which may delay, lose, double or hold it
// (sim/net/network.h), and then over TCP.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "sim/core/choice.h"
#include "sim/net/network.h"
#include "sim/world/world.h"
#include "tools/live/connections.h"
#include "tools/live/messages.h"

namespace ordain::live {

class Mail {
 public:
  // What happens to a message, as a trace has it.
  using See = std::function<void(EventKind kind, uint8_t detail, uint16_t channel, NodeId to,
                                 uint64_t number, uint64_t b, const Payload& message)>;
  struct Means {
    boost::asio::io_context& io;
    const Catalogue& catalogue;
    NodeId self;
    uint32_t nodes;
    Secret secret;
    uint64_t seed;
    uint32_t first_number;  // of its letters
    std::function<Time()> now;
    See see;
  };
  explicit Mail(Means means);

  void set_ports(const Ports& ports);
  void obey(const LinkFaults& faults);
  void send(NodeId to, uint16_t channel, const Payload& message);
  void flush();  // everything that is due leaves
  const MessageCounts& counts() const { return counts_; }

 private:
  struct Due {
    NodeId to;
    Letter letter;
    Duration delay;
    bool caught = false;  // by a hold while in flight; it was due at `arrival`
    Time arrival{};
  };
  void post(Due&& due);
  void deliver(const Due& due);
  void deliver_due();
  void wait();

  Means means_;
  Choices choices_;
  Network network_;
  MessageCounts counts_;
  std::vector<std::unique_ptr<Line>> lines_;  // by node
  std::multimap<Time, Due> under_way_;
  std::vector<Due> held_;
  boost::asio::steady_timer timer_;
};

}  // namespace ordain::live
