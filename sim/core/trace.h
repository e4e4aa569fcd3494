// The trace: every event of a run, in order. It is digested, but kept only when asked for.
//
// What the numbers `a` and `b` mean depends on the kind:
//   send        a = n of the message on its link, b = delay in ns (0 when it is dropped)
//   deliver     a = n of the message on its link, b = 1 for the copy of a duplicated one
//   drop        a = n of the message on its link, detail = DropCause; b = 1: a fault selected it
//   duplicate   a = n of the message on its link, b = the second copy's delay in ns;
//               detail = 1: a fault selected it
//   corrupt     a = n of the message on its link
//   timer       detail = timer, a = key; b = what the work cost that it ends, in ns
//   write       a = n of the disk write, b = records in it          (submitted)
//   durable     a = n of the disk write                             (its effects are released)
//   crash       a = records of unsynced writes that survived, b = records that were lost;
//               detail = 1: only the process was killed
//   start       a = incarnation (0 the first)
//   pause, resume
//   slow        a = service time in ns, b = its speed at work, per million, where that was said;
//               both 0: slow no more
//   clock       a = new offset in ns (two's complement), b = drift in ppm (likewise),
//               detail = ClockChange
//   partition   a = cut id, detail = PartitionShape, b = the nodes of the first side as bits (of
//               the first 64; 0 for a ring);   heal: a = cut id, or ~0 for all
//   hold        a = n of a message on its link (with its payload), or detail = 1: a = id
//   fault       a = rule, b = strike: a fault that has no kind of its own, named by `text`
//   fact        the fact;     operation: the operation
//   disk_fault  detail = DiskFault, a = n of the write or record; b = 1: the disk was wiped
//   phase       a = 0 safety, 1 liveness, 2 end
//   output      a file of the run (sim/core/output.h) as payload
//   log         a LogLine (sim/core/output.h) as payload; detail = 1: about a story's entry a
//   maintenance a MaintenanceOrder (sim/fault/maintenance.h) as payload; detail = its step
//   stall       a = its length in ns, b = the thread's number; the note's `call` has the place
//   byzantine   a Deviation (deviation.h) as payload, detail = its kind; a = n of a message that
//               was changed in flight. Of `begins`: a = the group's faulty servers, b = tolerated
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/hash.h"
#include "sim/core/fact.h"
#include "sim/core/operation.h"
#include "sim/core/payload.h"

namespace ordain {

BOOST_DEFINE_FIXED_ENUM_CLASS(EventKind, uint8_t, start, send, deliver, drop, duplicate, corrupt,
                              timer, write, durable, disk_fault, crash, pause, resume, slow, clock,
                              partition, heal, hold, release, link, fact, operation, phase, output,
                              log, maintenance, stall, byzantine)

BOOST_DEFINE_FIXED_ENUM_CLASS(DropCause, uint8_t, loss, burst, partition, queue_full, checksum,
                              receiver_down, sender_down)

BOOST_DEFINE_FIXED_ENUM_CLASS(DiskFault, uint8_t, torn_write, lost_write, lying_fsync, bit_rot,
                              read_error, write_error, full, stall, changed, restored)

struct Trigger;  // sim/fault/fault_spec.h

// Describes the fault that caused an event, for timelines and warnings. It is not digested.
struct FaultNote {
  uint64_t strike = 0;           // the id under which the fault's cuts and link rules stand
  std::string name;              // as the scenario gives it; may be empty
  bool ends = false;             // the event is the end of the fault
  std::vector<NodeId> from, to;  // of a hold, a link fault or a one-way partition
  std::vector<std::vector<NodeId>> sides;  // of a partition that separates sets of nodes
  std::vector<std::string> settings;       // the keys that a link or disk fault names
  NodeId caller{};                         // the node at whose crash point the fault was injected
  std::string call{};                      // "after truncating data.json"
  bool is_exit = false;  // no fault has killed the program; it has ended by itself
  // Of a fault that selects messages: "the network will drop Accept messages". Of a crash that
  // interrupts a broadcast: "its Commit never reaches n3".
  std::string messages{};
  std::string effect{};  // of a link or disk fault (sim/fault/effect_phrase.h); may be empty
  std::shared_ptr<const Trigger> trigger{};  // null unless a fact, message or step set it off
};

struct FileReport;  // file_report.h
namespace detail {
class TraceSelector;  // trace_selector.h
}

struct TraceEvent {
  uint64_t number = 0;
  Time time;
  EventKind kind = EventKind::start;
  uint8_t detail = 0;
  uint16_t channel = 0;
  NodeId node;  // where it happens
  NodeId peer;  // the other end of a message
  uint64_t a = 0;
  uint64_t b = 0;
  Payload payload;                          // a message
  Fact fact;                                // of kind fact
  OpEvent op;                               // of kind operation
  std::shared_ptr<const FaultNote> note{};  // null unless a fault rule caused the event
  // What programs did with their files between this event and the next. It is not digested.
  std::shared_ptr<std::vector<FileReport>> files{};
};

inline bool is_story_event(const TraceEvent& event) {
  return event.kind == EventKind::log && event.detail == 1;
}

class Trace {
 public:
  // Keep events from now on (or stop keeping them); the digest is the same either way.
  void set_recording(bool on) {
    recording_ = on;
    is_read_ = on || is_tapped_;
  }
  bool recording() const { return recording_; }
  // For a run that needs no digest unless it fails, and is then repeated. Call it before any event.
  void omit_digest() { has_digest_ = false; }
  bool has_digest() const { return has_digest_; }

  // requires a < 2^32: a message's number on its link. Inline, like fact(): most events are one.
  [[gnu::always_inline]] void message(Time time, EventKind kind, uint8_t detail, uint16_t channel,
                                      NodeId node, NodeId peer, uint64_t a, uint64_t b,
                                      const Payload& payload) {
    ++count_;
    if (has_digest_) {
      const uint64_t what = kind_word(kind, detail, channel);
      digest_.append(std::array<uint64_t, 5>{static_cast<uint64_t>(time.ns),
                                             what | (uint64_t{node.value} << 32),
                                             uint64_t{peer.value} | (a << 32), b, payload.hash()});
    }
    if (is_read_) keep(time, kind, detail, channel, node, peer, a, b, &payload);
  }
  void plain(Time time, EventKind kind, uint8_t detail, NodeId node, uint64_t a, uint64_t b,
             uint16_t channel = 0) {
    digest(time, kind, detail, channel, node, kNoNode, a, b, 0);
    if (is_read_) keep(time, kind, detail, channel, node, kNoNode, a, b);
  }
  [[gnu::always_inline]] void fact(Time time, NodeId node, uint16_t channel, const Fact& fact) {
    ++count_;
    if (has_digest_) {
      const auto& w = fact.words;
      digest_.append(
          words_of(time, EventKind::fact, 0, channel, node, kNoNode, w[0], w[1], fact.type->tag),
          std::array<uint64_t, 4>{w[2], w[3], w[4], w[5]});
    }
    if (is_read_) keep(time, EventKind::fact, 0, channel, node, kNoNode, 0, 0, nullptr, &fact);
  }
  void operation(Time time, NodeId node, const OpEvent& op);
  // The line is text for people, so it is not digested.
  void story(Time time, NodeId node, uint16_t channel, uint32_t entry, const Payload& line) {
    digest(time, EventKind::log, 1, channel, node, kNoNode, entry, 0, 0);
    if (is_read_) keep(time, EventKind::log, 1, channel, node, kNoNode, entry, 0, &line);
  }

  // Attaches the note to the event with this number, if that event was kept.
  void annotate(uint64_t number, std::shared_ptr<const FaultNote> note);
  // Returns the latest event, or null if it was not kept.
  TraceEvent* latest() { return recording_ && !events_.empty() ? &events_.back() : nullptr; }

  // Ends the digest with the final states (given as their encoding).
  void append_state(const Encoder& state) { digest_.append(state.data(), state.size()); }

  uint64_t count() const { return count_; }  // events so far; the next one's number
  Digest128 digest() const { return digest_.value(); }
  const std::vector<TraceEvent>& events() const { return events_; }
  void forget_events() { events_.clear(); }

 private:
  friend class detail::TraceSelector;
  friend class TraceTap;  // trace_tap.h

  static uint64_t kind_word(EventKind kind, uint8_t detail, uint16_t channel) {
    return static_cast<uint64_t>(kind) | (uint64_t{detail} << 8) | (uint64_t{channel} << 16);
  }
  static std::array<uint64_t, 6> words_of(Time time, EventKind kind, uint8_t detail,
                                          uint16_t channel, NodeId node, NodeId peer, uint64_t a,
                                          uint64_t b, uint64_t hash) {
    return {static_cast<uint64_t>(time.ns),
            kind_word(kind, detail, channel),
            uint64_t{node.value} | (uint64_t{peer.value} << 32),
            a,
            b,
            hash};
  }
  void digest(Time time, EventKind kind, uint8_t detail, uint16_t channel, NodeId node, NodeId peer,
              uint64_t a, uint64_t b, uint64_t hash) {
    ++count_;
    if (has_digest_) digest_.append(words_of(time, kind, detail, channel, node, peer, a, b, hash));
  }
  [[gnu::cold]] void keep(Time time, EventKind kind, uint8_t detail, uint16_t channel, NodeId node,
                          NodeId peer, uint64_t a, uint64_t b, const Payload* payload = nullptr,
                          const Fact* fact = nullptr, const OpEvent* op = nullptr);

  RunningDigest digest_;
  uint64_t count_ = 0;
  bool has_digest_ = true;
  bool recording_ = false, is_tapped_ = false;
  bool is_read_ = false;  // in either way
  std::vector<TraceEvent> events_, tapped_;
  detail::TraceSelector* filter_ = nullptr;
};

}  // namespace ordain
