// Decides when each client invokes which operation.
//
// Time is divided into rounds, in each of which every client has one slot. A slot's operation
// depends only on the client's picks, never on a reply, and a client that is too late for a slot
// still draws it. Removing a fault or the last operations therefore leaves the others as they were.
#pragma once

#include <optional>

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/datum.h"
#include "sim/check/named_call.h"
#include "sim/core/context.h"

namespace ordain::maelstrom {

BOOST_DEFINE_ENUM_CLASS(SlotPick, time, function, key, value, length)

struct Slot {
  Duration due;  // since the start of the run
  // The key of a poll is that which the client wants to be assigned to.
  check::NamedCall call;
};

// Returns when a round begins. Requires a rate above 0.
Duration round_start(const Settings& settings, uint64_t round);

// Draws the calling client's slot of this round. Returns nullopt if it has no more operations.
std::optional<Slot> draw_slot(const Settings& settings, uint64_t round, Ctx& ctx);

// Returns every log that a kafka client may have used before this round.
std::vector<Datum> kafka_keys_before(const Settings& settings, uint64_t round);

}  // namespace ordain::maelstrom
