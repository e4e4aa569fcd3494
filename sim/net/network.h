// The network: what becomes of each message.
//
// Fault model. A message may be delayed (by a distribution a link), lost (independently, or in
// bursts), duplicated once, corrupted (and then dropped by its checksum, or delivered with one bit
// of one field flipped, as configured), reordered (unless the link is FIFO), queued behind others
// for bandwidth (of its link, and of its sender's and receiver's own connections: ports.h) and
// dropped when its link's queue is full, cut off by a partition, or held until released. Links are
// directed. It never makes messages up, and delivers nothing to a node that is
// down. A node's messages to itself do not pass the network.
//
// The n-th message of a link owns one 64-bit draw; delay, loss, duplication and corruption are
// derived from it, so that overriding one leaves the others alone.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/core/choice.h"
#include "sim/core/trace.h"
#include "sim/net/cuts.h"
#include "sim/net/link_table.h"
#include "sim/net/network_config.h"
#include "sim/net/ports.h"

namespace ordain {

struct Fate {
  uint32_t number = 0;  // of the message on its link
  bool dropped = false;
  bool held = false;
  bool duplicated = false;
  bool corrupted = false;  // and delivered so
  DropCause cause = DropCause::loss;
  uint64_t random = 0;  // for the corruption
  Duration delay;
  Duration duplicate_delay;
};

class Network {
 public:
  void reset(uint32_t nodes, NetworkConfig config);

  // The common case, kept short: links that only delay, nothing cut, nobody watching the choices.
  // False (and nothing has happened) if it is not that case.
  bool send_usual(NodeId from, NodeId to, const Choices& choices, uint32_t& number,
                  Duration& delay) {
    if (!default_is_plain_ || choices.watched() || cuts_.touches(from, to)) return false;
    number = table_.next(from, to);
    const uint64_t bits = choices.bits(Stream::link, from.value, to.value, number);
    delay = shortest_ + Duration{static_cast<int64_t>(config_.all.delay.excess(bits))};
    return true;
  }

  // Makes send_usual() decline every message from now on.
  void watch_sends() {
    watched_ = true;
    look_for_rules();
  }

  // Whether the size of a message can matter on some link.
  bool limits_bandwidth() const { return limits_bandwidth_; }
  // What happens to a message of `bytes` that `from` sends to `to` now.
  Fate send(NodeId from, NodeId to, uint32_t bytes, Time now, const Choices& choices);
  // The delay from now on of a message that was held until now.
  Duration after_hold(NodeId from, NodeId to, Time now, Duration delay);
  // When a message whose last byte arrives now is there as a whole.
  Time received(NodeId from, NodeId to, uint32_t bytes, Time now);
  // Whether a message under way is lost because its link is cut when it would arrive.
  bool cut_at_arrival(NodeId from, NodeId to) const { return cuts_.dropped(from, to); }

  void prefetch(NodeId from) const { table_.prefetch(from); }
  uint32_t last_number(NodeId from, NodeId to) const {
    return from == to ? sent_to_self_[from.value] : table_.last(from, to);
  }
  // Counts a node's message to itself, and returns the delay that an override gives it.
  Duration send_to_self(NodeId node, const Choices& choices);

  Cuts& cuts() { return cuts_; }
  const Cuts& cuts() const { return cuts_; }

  // The rule's settings win over those of all earlier rules, until rules of its id are removed.
  void add_rule(LinkRule rule);
  void remove_rules(uint64_t id);
  // Removes the rules of faults that `rule` hides completely, for a rule that is never removed.
  void remove_rules_hidden_by(const LinkRule& rule);
  // Returns false if adding the rule is known to leave every link as it is.
  bool would_change(const LinkRule& rule) const;
  const NetworkConfig& config() const { return config_; }
  void set_config(NetworkConfig config);  // counters and cuts stay as they are
  // The settings in force on a link. The reference is valid until the next call.
  const LinkConfig& link(NodeId from, NodeId to) const;

  // For healing, once the rules of faults are gone. Returns the time by which the messages in
  // flight on a link must arrive, or nothing if they wait only for its configured bandwidth.
  std::optional<Time> arrival_deadline(NodeId from, NodeId to, Time now) const;
  // Shortens the FIFO and bandwidth queues of all links to those deadlines.
  void clear_backlogs(Time now);

  const Ports& ports() const { return ports_; }
  void set_ports(Ports ports);

 private:
  // A rule's senders and receivers, with a bit for each node's number modulo 64.
  struct EndBits {
    uint64_t from = 0, to = 0;
  };

  void look_for_rules();
  bool covers(size_t rule, NodeId from, NodeId to) const;
  const LinkConfig& combined(NodeId from, NodeId to, size_t top) const;
  void unusual_fate(const LinkConfig& link, NodeId from, NodeId to, uint64_t bits, Time now,
                    const Choices& choices, Fate& fate);
  bool in_burst(const LinkConfig& link, NodeId from, NodeId to, Time now,
                const Choices& choices) const;
  void transfer(const LinkConfig& link, NodeId from, NodeId to, uint32_t bytes, Time now,
                Fate& fate);

  uint32_t nodes_ = 0;
  NetworkConfig config_;
  std::vector<EndBits> end_bits_;  // by rule

  bool default_is_plain_ = true;  // no loss, duplication, ... in config_.all, no rules and ports
  bool watched_ = false;
  bool limits_bandwidth_ = false;
  Duration shortest_;  // of config_.all.delay
  LinkTable table_;
  std::vector<uint32_t> sent_to_self_;  // apart from table_, where links may share a counter
  Ports ports_;
  Cuts cuts_;
  // The last result of combined(), and the rules that it came from as bits (0: unknown).
  mutable LinkConfig combined_;
  mutable uint64_t combined_rules_ = 0;
  struct Links {
    std::vector<NodeId> from, to;
  };
  std::vector<Links> slowed_;  // the links whose timing a fault has ever changed
};

}  // namespace ordain
