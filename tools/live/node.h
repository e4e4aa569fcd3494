// The process of one node: its code as it is simulated, and around it the system's clock, sockets
// and a file.
//
// Everything happens on one thread but writing to the file. What a step asks for leaves the process
// at the end of the turn: first what it tells whoever started it, then what others may hear.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/steady_timer.hpp>
#include <optional>
#include <vector>

#include "sim/clock/clock.h"
#include "tools/live/connections.h"
#include "tools/live/frame.h"
#include "tools/live/machine.h"
#include "tools/live/mail.h"
#include "tools/live/reporter.h"
#include "tools/live/storage.h"
#include "tools/live/tape.h"
#include "tools/live/timers.h"

namespace ordain::live {

class Node {
 public:
  // `socket` leads to whoever started it. Throws DamagedFile.
  Node(boost::asio::io_context& io, const RunSpec& spec, const Catalogue& catalogue,
       const Begin& begin, int socket);

 private:
  void open_disk(const std::string& path);

  // orders
  awaitable<void> listen();
  void on(const Begin&) {}
  void on(const Go& go);
  void on(const Ports& ports) { mail_.set_ports(ports); }
  void on(const LinkFaults& faults) { mail_.obey(faults); }
  void on(const DiskConfig& faults);
  void on(const ClockFault& fault);
  void on(const Slowness& slowness);
  void keep_reporting();
  void show();

  // steps
  Time now() const;
  void step(const Input& input, const Durable* disk = nullptr);
  bool hear(NodeId from, std::string_view frame);
  void take(Input&& message);
  void release(Effect& effect, const EffectList& list);
  void send(Effect& effect);
  void fire(const Timers::Name& name);
  void end_turn();
  void tell(EventKind kind, uint8_t detail, uint16_t channel, NodeId peer, uint64_t a, uint64_t b,
            const Payload& payload);

  boost::asio::io_context& io_;
  const Catalogue& catalogue_;
  Begin begin_;
  Machine machine_;
  boost::asio::local::stream_protocol::socket orders_;
  Reporter reporter_;
  Listener listener_;
  Mail mail_;
  std::optional<int64_t> origin_;  // once it runs
  Clock clock_;
  LocalTime monotonic_;  // its last reading
  Timers timers_;
  Slowness slowness_;
  Time busy_until_;  // with messages, while it is slow
  boost::asio::steady_timer report_;
  std::optional<Storage> storage_;
  std::vector<Happened> found_;  // on its disk, before it ran
  std::optional<Tape> tape_;
  uint64_t delivered_ = 0;
  bool ending_turn_ = false;
  uint64_t shown_ = 0;  // the hash of the state that was shown last
  Time next_show_;
};

}  // namespace ordain::live
