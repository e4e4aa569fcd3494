// The store's settings: those of a scenario's "config".
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/sharding/ring/membership.h"
#include "protocols/sharding/ring/mutants.h"
#include "protocols/sharding/ring_change.h"

namespace ordain::ring_store {

struct Config : Planted<Mutant> {
  // Each key lies on n servers; r of them answer a read, w of them a write (4.5).
  uint32_t n = 3;
  uint32_t r = 2;
  uint32_t w = 2;
  // Sloppy quorums: whoever is healthy stands in for who is not (4.6). Strict ones: only owners
  // count, and r + w > n makes each read meet each write.
  bool sloppy = true;
  bool teaching = false;  // strict quorums that need not meet are allowed

  uint32_t tokens = 16;         // of each server on the ring
  std::vector<NodeId> members;  // at the start; empty: all servers
  std::vector<sharding::RingChange> changes;

  Duration gossip = milliseconds(50);
  Duration suspect_after = milliseconds(500);
  Duration handoff = milliseconds(100);
  Duration anti_entropy = milliseconds(200);
  Duration patience = milliseconds(250);  // how long a coordinator waits for late answers
  uint32_t room = 0;      // operations of clients that a coordinator has memory for; 0: any number
  Duration max_outage{};  // what the scenario demands (protocols/kv/available.h); 0: nothing

  // Filled in by the registration.
  uint32_t servers = 0;
  bool in_story = false;  // servers also report how they route each request
  bool story_changes = false;
  bool compacts_log = true;

  bool ring_changes() const { return story_changes || !changes.empty(); }
  Membership first_ring() const {
    return {1, members.empty() ? NodeBits::first(servers) : NodeBits::of(members), {}};
  }
  // In rounds of gossip.
  uint32_t longest_silence() const { return static_cast<uint32_t>(suspect_after.ns / gossip.ns); }
};

}  // namespace ordain::ring_store
