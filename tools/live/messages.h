// What is said around the nodes of a run: letters from node to node, orders to a node from whoever
// started it, and its reports to them. All are described values in frames.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/core/trace.h"
#include "sim/core/wire.h"
#include "sim/fault/fault_spec.h"
#include "tools/live/greeting.h"
#include "tools/live/link_faults.h"

namespace ordain {
BOOST_DESCRIBE_STRUCT(DiskConfig, (),
                      (latency, throughput, stall, stall_for, torn, lying, lying_for, bit_rot,
                       read_error, write_error, capacity, budget))
}  // namespace ordain

namespace ordain::live {

// --- from node to node: a message on the channel of a group
struct Letter {
  uint32_t number = 0;  // on its link
  uint16_t channel = 0;
  Payload message;
};
BOOST_DESCRIBE_STRUCT(Letter, (), (number, channel, message))

// --- orders: first Begin, and once everybody listens, Go
enum class DiskState : uint8_t { none, kept, wiped };  // none: it never ran
struct Begin {
  NodeId node;
  uint32_t incarnation = 0;
  DiskState disk = DiskState::none;
  DiskConfig disk_faults;
  uint64_t scenario = 0;  // the hash of its text: the file must not have changed since
  uint64_t seed = 0;
  Secret secret;
  std::string folder;      // for its state
  bool records = false;    // each input
  bool tells_all = false;  // messages and timers, too
  bool shows = false;      // its state, for whoever watches
};
struct Go {
  int64_t origin = 0;  // of the run's time, on the machine's steady clock
};
struct Ports {
  std::vector<uint16_t> of;  // by node; 0: nobody listens
};
struct ClockFault {
  Time at;
  ClockChange change = ClockChange::jump;
  int64_t offset = 0, drift_ppm = 0;
};
struct Slowness {
  Duration service_time;  // of each message
  Ratio speed{1, 1};      // of its processors
};
BOOST_DESCRIBE_STRUCT(Begin, (),
                      (node, incarnation, disk, disk_faults, scenario, seed, secret, folder,
                       records, tells_all, shows))
BOOST_DESCRIBE_STRUCT(Go, (), (origin))
BOOST_DESCRIBE_STRUCT(Ports, (), (of))
BOOST_DESCRIBE_STRUCT(ClockFault, (), (at, change, offset, drift_ppm))
BOOST_DESCRIBE_STRUCT(Slowness, (), (service_time, speed))
using Order = std::variant<Begin, Go, Ports, LinkFaults, DiskConfig, ClockFault, Slowness>;

// --- reports
struct Listens {
  uint16_t port = 0;
};
struct Told {  // a fact
  Time time;
  uint16_t channel = 0;
  uint64_t type = 0;  // its tag
  std::array<uint64_t, kFactWords> words{};
};
struct Did {  // a client
  Time time;
  uint16_t channel = 0;
  OpEvent op;
};
struct Happened {  // as in a trace (sim/core/trace.h)
  Time time;
  EventKind kind = EventKind::start;
  uint8_t detail = 0;
  uint16_t channel = 0;
  NodeId peer;
  uint64_t a = 0, b = 0;
  Payload payload;
};
// Nothing from before this time is still to come; and what this process has done so far.
struct Reached {
  Time time;
  uint64_t sent = 0, delivered = 0, dropped = 0, duplicated = 0, lost = 0;
  uint64_t syncs = 0;   // of its file,
  int64_t syncing = 0;  // and the nanoseconds that they took
  int64_t late = 0;     // of this report: the machine had other things to do
};
struct Looks {
  Time time;
  std::string state;  // JSON
};
struct Broke {  // it cannot go on
  std::string what;
  bool environment = false;  // the machine or a file is at fault, not the protocol
};
BOOST_DESCRIBE_STRUCT(Listens, (), (port))
BOOST_DESCRIBE_STRUCT(Told, (), (time, channel, type, words))
BOOST_DESCRIBE_STRUCT(Did, (), (time, channel, op))
BOOST_DESCRIBE_STRUCT(Happened, (), (time, kind, detail, channel, peer, a, b, payload))
BOOST_DESCRIBE_STRUCT(Reached, (),
                      (time, sent, delivered, dropped, duplicated, lost, syncs, syncing, late))
BOOST_DESCRIBE_STRUCT(Looks, (), (time, state))
BOOST_DESCRIBE_STRUCT(Broke, (), (what, environment))
using News = std::variant<Listens, Told, Did, Happened, Reached, Looks, Broke>;

template <class T>
std::string bytes_of(const T& value, const Catalogue& catalogue = {}) {
  ByteWriter out(catalogue);
  out.put(value);
  return out.take();
}
// Nothing, if the bytes are not exactly one.
template <class T>
std::optional<T> read_as(std::string_view bytes, const Catalogue& catalogue = {}) {
  ByteReader in(catalogue, bytes);
  T out{};
  in.get(out);
  return in.ok() && in.at_end() ? std::optional(std::move(out)) : std::nullopt;
}

}  // namespace ordain::live
