// What sites say to each other while a transaction is being worked on, before anybody votes.
#pragma once

#include <optional>

#include "protocols/commit/transaction.h"
#include "sim/base/time.h"
#include "sim/core/payload.h"

namespace ordain::commit {

// A client's request with this session is a poll: the site lists its lock table in facts, and
// replies with its incarnation.
inline constexpr uint64_t kPollSession = ~uint64_t{0};

// From the coordinator: lock and read what these parts need, and work out what they write. Or only
// read them as they were at a moment, without locks.
struct Execute {
  Txn txn;
  Payload parts;  // a Transaction
  std::optional<LocalTime> as_of{};
  BOOST_DESCRIBE_CLASS(Execute, (), (txn, parts, as_of), (), ())
};
// Done, with what was read; or not, and then the site has let go of everything.
struct Executed {
  Txn txn;
  Reason reason = Reason::none;
  uint64_t incarnation = 0;
  bool writes = false;
  Payload parts;
  BOOST_DESCRIBE_CLASS(Executed, (), (txn, reason, incarnation, writes, parts), (), ())
};
// From the coordinator: nothing comes of it. Nobody has voted, so that nobody needs to remember.
struct RollBack {
  Txn txn;
  BOOST_DESCRIBE_CLASS(RollBack, (), (txn), (), ())
};

// Is `txn`, which `initiator` waits for at `site`, waiting itself? It goes to the coordinator of
// `txn`, who passes it on to the sites that are still at work for it, and from there to the
// coordinators of those that hold it up. It passes older transactions only: if it comes back to the
// initiator, they all wait for each other, and that one, the youngest, gives way.
struct Probe {
  Txn initiator;
  NodeId site;
  uint64_t search = 0;  // the initiator's, at that site: a later one has a higher number
  Txn txn;
  bool at_site = false;
  BOOST_DESCRIBE_CLASS(Probe, (), (initiator, site, search, txn, at_site), (), ())
};

// Returns "1@2" for the first search of a site's second incarnation.
inline std::string display_number(const Probe* /*owner*/, std::string_view field, uint64_t number) {
  if (field != "search" || number >> 32 == 0) return "";
  return std::to_string(number & 0xFFFF'FFFF) + "@" + std::to_string((number >> 32) + 1);
}
inline std::string_view display_pattern(const Probe* /*owner*/, std::string_view field) {
  return field == "search" ? "#|#@#|0" : "";
}

}  // namespace ordain::commit
