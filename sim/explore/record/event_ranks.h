// Decides the order in which a growing summary adds a run's rated events.
#pragma once

#include <optional>
#include <vector>

#include "sim/explore/record/run_record.h"

namespace ordain {

inline constexpr int kPinnedPoints = 1'000'000;  // of an event that no summary omits

// A key event with the values by which it is ranked.
struct RatedEvent {
  KeyEvent event;
  int points = 0;
  bool is_election = false, is_kill = false;
  bool is_aside = false;       // a milestone that is not one of the protocol's key facts
  bool follows_start = false;  // in the step of its node's first fact since it started
  Fact fact{};                 // without a type for any other event
  uint16_t group = 0;          // of a fact
  NodeId peer{};               // a fact's peer in the world, or the leader before an election
  // Hashes of a fact's type and of some of its fields.
  uint64_t form = 0;             // the enumerators of its statement: "decides to abort"
  uint64_t statement = 0;        // its subject and the fields of its declared sentence, or else all
  uint64_t apart_from_peer = 0;  // the statement without the peer
  // The number of the crash that made the node forget its progress on this subject.
  std::optional<uint64_t> after_crash{};
  std::optional<uint64_t> merged_into{};  // the number of the crash that stands for this one
};

// Returns the part of `points` that `part` nanoseconds are of the run.
int share_of_points(int points, int64_t part, const RunRecord& record);

// Repeatedly takes the event with the most points. Each choice makes its repetitions and its
// neighbours in time less interesting, and other facts about its subject more so. The faults behind
// an event and its sequel are ranked just before it, so that no summary has it without them.
void rank_events(const RunRecord& record, std::vector<RatedEvent>& all);

}  // namespace ordain
