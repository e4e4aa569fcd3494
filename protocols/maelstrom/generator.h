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

BOOST_DEFINE_ENUM_CLASS(SlotPick, time, function, key, value, length, reuse, cue)

struct Slot {
  Duration due;  // since the start of the run
  // The key of a poll is that which the client wants to be assigned to.
  check::NamedCall call;
};

// Returns when a round begins.
Duration round_start(const Settings& settings, uint64_t round);

// Draws the calling client's slot of this round. Returns nullopt if it has no more operations.
std::optional<Slot> draw_slot(const Settings& settings, uint64_t round, Ctx& ctx);

// Returns the number of rounds with operations that have begun at this time.
uint64_t rounds_begun(const Settings& settings, Duration now);

// A client's place in the operations that follow healing. They first use each function on a fresh
// key, and then read the old keys. The clients of a server share those reads.
struct ClosingStep {
  uint32_t client = 0;    // from 0
  uint64_t rounds = 0;    // rounds_begun() at healing
  uint64_t done = 0;      // the operations that have succeeded
  uint64_t failures = 0;  // of the current one
};
// Returns nullopt after the last operation. Sets and counters have none.
std::optional<check::NamedCall> closing_call(const Settings& settings, const ClosingStep& step);
// Returns the one operation for a server without a client. Its result shows whether that server
// shares the others' state. `step.failures` must exceed that of all earlier calls.
std::optional<check::NamedCall> closing_probe(const Settings& settings, ClosingStep step);

// Returns every log that a kafka client may have used before this round.
std::vector<Datum> kafka_keys_before(const Settings& settings, uint64_t round);

}  // namespace ordain::maelstrom
