// What all protocols for atomic commitment here call a transaction, and how one ends. Section
// numbers in this folder are those of chapter 7 of Bernstein, Hadzilacos and Goodman, "Concurrency
// Control and Recovery in Database Systems", 1987 (BHG), unless another paper is named.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/base/node_bits.h"

namespace ordain::commit {

// An attempt at one of the clients' operations. The lower of two belongs to the older operation,
// however often that has been tried anew: so the oldest is always served in the end.
using Txn = Id<struct TxnTag, uint64_t>;

// `life` is the coordinator's: one that has crashed may be asked again for what it had begun. (An
// operation is over long before it has crashed 256 times.)
constexpr Txn txn_of(uint64_t operation, uint64_t attempt, uint64_t life = 0) {
  return Txn(operation << 16 | (life & 0xFF) << 8 | attempt);
}
constexpr uint64_t operation_of(Txn txn) { return txn.value >> 16; }
constexpr uint64_t attempt_of(Txn txn) { return txn.value & 0xFF; }
inline constexpr uint64_t kMaxAttempts = 200;

// The clients' operations, counted through: c1's first, c2's first, ..., c1's second.
constexpr uint64_t operation_number(NodeId client, uint64_t sequence, uint32_t sites,
                                    uint32_t clients) {
  return (sequence - 1) * clients + (client.value - sites + 1);
}

// "t17", and "t17.2" for the second time that it is tried again.
inline std::string name_of(Txn txn) {
  const std::string again = attempt_of(txn) == 0 ? "" : "." + std::to_string(attempt_of(txn));
  return "t" + std::to_string(operation_of(txn)) + again;
}

inline std::string display_name(Txn txn) {
  return !txn.valid() ? "none" : txn.value == 0 ? "" : name_of(txn);
}
inline std::string_view display_pattern(const Txn* /*type*/) { return "t#|t#.#|none|0"; }

BOOST_DEFINE_FIXED_ENUM_CLASS(Outcome, uint8_t, abort, commit)

// A participant that has only read has nothing to lose by either outcome (7.4; Mohan, Lindsay and
// Obermarck, 1986, section 3).
BOOST_DEFINE_FIXED_ENUM_CLASS(Vote, uint8_t, no, yes, read_only)

// Why a transaction was not carried out, or not this time.
//
// refused      it asked for what cannot be: a compare that fails, money that is not there
// in_the_way   wait-die and wound-wait: an older one needs the lock, or holds it
// deadlock     it was the youngest of a circle that waited for each other
// silent       a site has not answered in time
// forgotten    a participant has crashed since it did the work, or given it up
// interrupted  its coordinator has crashed before it had decided
// done_before  an earlier attempt at the operation has voted already
// moved        its data is at another site by now
BOOST_DEFINE_FIXED_ENUM_CLASS(Reason, uint8_t, none, refused, in_the_way, deadlock, silent,
                              forgotten, interrupted, done_before, moved)

// A site that takes part, and which of its lives did the work: another one knows nothing of it.
struct Party {
  NodeId site;
  uint64_t incarnation = 0;
  bool writes = true;  // or it has only read
  BOOST_DESCRIBE_CLASS(Party, (), (site, incarnation, writes), (), ())
};
std::string display_summary(const Party& party);
using Parties = std::vector<Party>;

inline NodeBits sites_of(const Parties& parties) {
  NodeBits out;
  for (const Party& party : parties) out.add(party.site);
  return out;
}

inline const Party* find(const Parties& parties, NodeId site) {
  for (const Party& party : parties) {
    if (party.site == site) return &party;
  }
  return nullptr;
}

}  // namespace ordain::commit
