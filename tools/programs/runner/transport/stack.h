// The TCP and UDP sockets of one machine, as a value that makes no system call.
//
// Functions that can fail return a negated errno, and -EAGAIN where Linux would wait. A packet for
// the machine itself is delivered before the function that has caused it returns.
#pragma once

#include <deque>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/programs/runner/os.h"
#include "tools/programs/runner/transport/connection.h"
#include "tools/programs/runner/transport/shared_loopback.h"
#include "tools/programs/runner/transport/socket_notes.h"

namespace ordain::runner::transport {

using SocketId = uint64_t;
enum class Protocol : uint8_t { tcp, udp };
inline constexpr size_t kLargestDatagram = 65'507;

struct Datagram {
  Endpoint from{};
  uint32_t to = 0;
  std::string data{};
};

struct Socket {
  bool is_stream() const { return protocol == Protocol::tcp; }

  Protocol protocol = Protocol::tcp;
  Endpoint bound{};  // as the program has asked
  Endpoint local{}, peer{};
  Connection connection{};  // a UDP socket uses only its options
  short events = 0;         // as for poll()
  // The stamps of the last changes that wake a reader and a writer.
  uint64_t readable_at = 0, writable_at = 0;

  std::optional<size_t> backlog{};  // set while it listens
  std::set<SocketId> half_open{};
  std::list<SocketId> established{};
  SocketId listener = 0;       // while it is half open
  bool is_connecting = false;  // connect() has yet to report the outcome

  std::list<Datagram> datagrams{};
  size_t datagram_bytes = 0;
  int datagram_error = 0;
  bool has_stopped_reading = false, has_stopped_writing = false;  // datagrams

  bool is_closed = false, is_unflushed = false, is_lingering = false;
  int64_t timer = kNoTimer;
};

class Stack {
 public:
  Stack(uint32_t address, uint64_t seed) : address_(address), random_(seed ^ address) {}

  void vary_segments() { varies_segments_ = true; }   // of later connections, as in Connection
  void hash_peers(uint64_t key) { peer_key_ = key; }  // to choose among sockets with SO_REUSEPORT
  SharedLoopback& loopback() { return loopback_; }
  // Returns the ports of closed connections in TIME-WAIT or on the way there, the earliest first.
  std::vector<LingeringPort> lingering_ports() const;
  // Takes over such ports from a process that has ended. Requires that there is no socket yet.
  void inherit(const std::vector<LingeringPort>& ports);

  // Sets the time, delivers the packets and fires the timers. The wall clock is mixed into ports
  // and sequence numbers, so that they differ after a restart with the same seed.
  void advance(int64_t now, int64_t wall, const std::vector<Packet>& packets);
  std::vector<Packet> take_packets(Flush what);
  int64_t deadline() const;  // requires that take_packets(Flush::all) was the last call

  SocketId open(Protocol protocol, uint32_t wildcard = kAny4);
  void set_wildcard(SocketId id, uint32_t wildcard);  // requires that it has no port
  void set_options(SocketId id, const SocketOptions& options);
  int bind(SocketId id, Endpoint local);
  int listen(SocketId id, size_t backlog);
  long accept(SocketId id);  // returns the new socket
  // A TCP socket returns -EINPROGRESS, then -EALREADY, and then the outcome.
  int connect(SocketId id, Endpoint peer);
  void disconnect(SocketId id);
  int shutdown(SocketId id, int how);
  void close(SocketId id);
  int take_error(SocketId id);

  long room(SocketId id);  // as in Connection
  void write(SocketId id, std::string_view bytes);
  int send_datagram(SocketId id, std::optional<Endpoint> to, std::string data);
  // Returns the size of the unread bytes or of the first datagram, which consume() removes.
  long available(SocketId id);
  void consume(SocketId id, size_t count);
  void enqueue(SocketId id, Datagram datagram);  // drops it if the buffer is full

  const Socket& socket(SocketId id) const { return sockets_.at(id); }
  bool is_open(SocketId id) const { return sockets_.contains(id) && !socket(id).is_closed; }
  void check_invariants() const;  // of all sockets; throws BrokenMachine
  size_t socket_count() const { return sockets_.size(); }
  size_t buffered() const;  // bytes, in all sockets and in packets that have not been taken
  bool owns(uint32_t address) const { return is_internal(address) || address == address_; }
  SocketNotes& notes() { return notes_; }
  // Ids and stamps come from one counter.
  uint64_t stamp() const { return stamp_; }
  uint64_t next_stamp() { return ++stamp_; }

 private:
  uint64_t draw();
  bool conflicts(SocketId id, Endpoint local) const;
  int take_port(SocketId id, Endpoint local, uint16_t avoided = 0);
  int find_route(SocketId id, Endpoint& peer, uint32_t& source);
  int connect_stream(SocketId id, Endpoint peer);
  void stop_listening(SocketId id);

  void deliver(const Packet& packet);
  void deliver_segment(SocketId id, const Packet& packet);
  void answer_syn(SocketId listener, const Packet& syn);
  SocketId find_receiver(Protocol protocol, const Packet& packet) const;

  void update(SocketId id);
  void settle(SocketId id);
  void route();
  void end_lingering();
  void note_events(Socket& socket);
  void set_timer(SocketId id, int64_t at);
  void forget_connection(SocketId id);
  void erase(SocketId id);

  uint32_t address_;
  SplitMix random_;
  SharedLoopback loopback_;
  SocketNotes notes_{address_};
  bool varies_segments_ = false;
  std::optional<uint64_t> peer_key_;
  int64_t now_ = 0, wall_ = 0;
  uint64_t stamp_ = 0;
  std::map<SocketId, Socket> sockets_;
  std::set<std::pair<uint16_t, SocketId>> ports_;
  std::set<std::pair<uint16_t, SocketId>> receivers_;  // listeners and UDP sockets, by port
  std::map<std::pair<Endpoint, Endpoint>, SocketId> connections_;  // by local and peer
  std::set<std::pair<int64_t, SocketId>> timers_;
  // Closed sockets in TIME-WAIT or FIN-WAIT-2, with their ends, for which nobody need wake up.
  std::deque<std::pair<int64_t, SocketId>> lingering_;
  std::vector<SocketId> unflushed_;
  std::vector<Packet> unrouted_, outbox_;
};

}  // namespace ordain::runner::transport
