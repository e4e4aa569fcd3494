// One end of a TCP connection (RFC 9293), with Linux's timeouts and errors.
//
// Every packet is an event of the simulation, so this TCP sends few: segments are large, writes
// wait for flush(), and acknowledgements wait for data to travel with. It has no congestion
// control. Sequence numbers have 64 bits and never wrap. A data packet without data is a probe,
// which the peer answers at once.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/program.h"
#include "tools/programs/runner/limits.h"
#include "tools/programs/runner/transport/byte_queue.h"
#include "tools/programs/runner/transport/endpoint.h"
#include "tools/programs/runner/transport/segmenter.h"

namespace ordain::runner::transport {

inline constexpr size_t kLargestSegment = 65'536;
inline constexpr int64_t kNoTimer = ProgramOutput::kNever;

struct SocketOptions {
  size_t send_buffer = kMebibyte / 2, receive_buffer = kMebibyte / 2;
  bool reuses_address = false, reuses_port = false;
  bool resets_on_close = false;  // SO_LINGER with no time
  bool keeps_alive = false;
  int64_t keepalive_idle = 7'200 * kSecond, keepalive_interval = 75 * kSecond;
  int keepalive_probes = 9;
  int syn_retries = 6;
  int64_t user_timeout = 0;            // 0: Linux's default
  bool has_fixed_send_buffer = false;  // by SO_SNDBUF; otherwise it grows to `send_buffer`
  bool has_no_delay = false;
};

enum class Flush : uint8_t {
  data,  // a bare acknowledgement waits, because data may still follow
  all,
};

class Connection {
 public:
  enum class State : uint8_t { unconnected, connecting, accepting, open, closed };
  using Packets = std::vector<Packet>;

  // Both require the state `unconnected`. `first` is the initial sequence number.
  void connect(Endpoint local, Endpoint peer, uint64_t first, int64_t now);
  void accept(const Packet& syn, uint64_t first, int64_t now);
  // Lets the seed split and join the writes to another machine. Call it after one of those two.
  void vary_segments();

  void receive(const Packet& packet, int64_t now, Packets& out);
  void fire_timers(int64_t now, Packets& out);
  void flush(Flush what, int64_t now, Packets& out);
  int64_t deadline() const;  // for fire_timers() and flush()

  // Returns how many bytes write() would take, or a negated errno. Reports an error only once.
  long room();
  void write(std::string_view bytes);  // requires room
  // Returns the number of unread bytes, 0 at the end of the stream, or a negated errno.
  long available();
  std::string_view unread() const { return incoming_.view(); }
  void consume(size_t count, int64_t now);
  void stop_reading() { has_stopped_reading_ = true; }
  void stop_writing();
  // The program has closed the socket. The connection still delivers what was written.
  void close(int64_t now, Packets& out);
  void abort(int error, int64_t now, Packets& out);

  State state() const { return state_; }
  short events() const;  // as for poll()
  int take_error() { return std::exchange(error_, 0); }
  size_t send_capacity() const;
  size_t unacknowledged() const { return outgoing_.size(); }
  size_t buffered() const { return outgoing_.size() + incoming_.size() + early_bytes_; }
  bool is_local() const { return is_internal(peer_.address) || peer_.address == local_.address; }
  bool has_delivered_all() const { return acknowledged_ > written_; }  // including the FIN
  bool is_finished() const { return has_delivered_all() && has_received_all_; }
  bool ends_in_time_wait() const { return state_ == State::open && has_stopped_first_; }
  bool began_with(const Packet& syn) const { return syn.sequence == peer_first_; }
  void check_invariants() const;  // in constant time; throws BrokenMachine

  SocketOptions options;

 private:
  void begin(State state, uint64_t first, int64_t now);
  void learn_peer(const Packet& syn, int64_t now);
  bool belongs_here(const Packet& packet) const;
  void receive_reset(const Packet& packet);
  void receive_acknowledgement(const Packet& packet, int64_t now);
  void measure_round_trip(int64_t now);
  void receive_data(const Packet& packet, int64_t now);
  void append_in_order(uint64_t sequence, std::string_view bytes);
  void keep_early(const Packet& packet, int64_t now);
  void fail(int error);

  Packet make_packet(PacketKind kind, uint64_t sequence, int64_t now);
  void send_range(uint64_t from, uint64_t until, int64_t now, Packets& out);
  void send_data(int64_t now, Packets& out);
  bool holds_new_data(int64_t now);
  void resend_one_segment();
  uint64_t sendable() const;
  size_t free_to_receive() const;
  bool is_in_handshake() const { return state_ == State::connecting || state_ == State::accepting; }
  bool awaits_peer() const { return acknowledged_ < written_ + (has_stopped_writing_ ? 1 : 0); }
  int64_t give_up_at() const;
  int64_t keepalive_at() const;
  int64_t acknowledge_at() const;

  State state_ = State::unconnected;
  Endpoint local_, peer_;
  int error_ = 0;
  bool has_stopped_reading_ = false, has_stopped_writing_ = false, is_orphan_ = false;
  bool has_stopped_first_ = false;  // so it must outlive the peer's FIN, as in TIME-WAIT

  // Sending. The SYN has the number `first_`, and the FIN `written_`.
  uint64_t first_ = 0, acknowledged_ = 0, sent_ = 0, written_ = 0;
  uint64_t limit_ = 0;         // the end of the peer's window
  uint64_t resend_until_ = 0;  // at the next flush
  uint64_t repaired_ = 0;      // the start of the last gap that was resent
  ByteQueue outgoing_;         // ends at `written_`
  bool owes_syn_ = false, owes_probe_ = false;
  bool may_retry_early_ = false;  // once for each timeout, or two peers could provoke each other
  int retries_ = 0, keepalives_ = 0;  // that have had no answer
  int64_t retry_at_ = kNoTimer, stalled_since_ = 0, heard_at_ = 0, probed_at_ = 0;
  int64_t round_trip_ = 0;
  uint64_t timed_until_ = 0;  // the end of the segment whose round trip is being measured
  int64_t first_sent_at_ = 0, last_sent_at_ = 0;
  std::optional<Segmenter> segmenter_;
  size_t tuned_send_buffer_ = SIZE_MAX;
  int64_t new_data_at_ = 0;        // when the last was sent
  int64_t held_until_ = kNoTimer;  // new data waits for this time or for an acknowledgement

  // Receiving.
  uint64_t peer_first_ = 0, received_ = 0, peer_end_ = UINT64_MAX;
  uint64_t granted_ = 0;  // the end of the window, as far as the peer has been told
  bool has_received_all_ = false;
  ByteQueue incoming_;
  std::map<uint64_t, std::string> early_;  // segments behind a gap
  size_t early_bytes_ = 0, owed_bytes_ = 0;
  int64_t owed_at_ = kNoTimer;  // when an acknowledgement is due
  int64_t gap_at_ = kNoTimer;   // when a gap no longer counts as reordering
  bool owes_gap_ = false;
  int64_t data_at_ = 0;
};

}  // namespace ordain::runner::transport
