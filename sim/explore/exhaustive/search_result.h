// The result of an exhaustive search (search.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/check/review.h"

namespace ordain {

// What may happen to a node, as one number: a message's number, or one of step_graph.h.
using EventCode = uint32_t;

BOOST_DEFINE_FIXED_ENUM_CLASS(StepKind, uint8_t, start, deliver, drop, duplicate, timer, disk,
                              crash, restart)

// One step of a path, without the state that it starts from. It is the same step in every other
// state in which its node is in the same state.
struct ExploreStep {
  StepKind kind = StepKind::deliver;
  NodeId node;           // where it happens
  EventCode event = 0;   // of kinds deliver, drop, duplicate: the message
  uint32_t outcome = 0;  // which of the event's outcomes
  friend constexpr auto operator<=>(const ExploreStep&, const ExploreStep&) = default;
};

// The input of the safety properties, on all paths of a search together.
struct ExploredInput {
  std::set<std::pair<NodeId, uint64_t>> invoked, ok;  // operations, by client and number
  bool has_fact = false, has_election = false;
  bool checks_operations = false, checks_states = false;
  bool awaits_job = false;  // the protocol runs a job, which has ended on no path
  detail::Findings findings{};
};

// What ended the search before everything was seen.
BOOST_DEFINE_FIXED_ENUM_CLASS(CutBy, uint8_t, none, violation, depth, max_states, interrupted,
                              memory)

// A path from the start: how the nodes started, and the steps from there on.
struct ExplorePath {
  std::vector<uint32_t> starts;  // by node: the outcome of its start
  std::vector<ExploreStep> steps;
};

struct FoundViolation {
  Violation violation;  // its event, time and fingerprint are a replay's to say
  ExplorePath path;
};

struct ExploreResult {
  uint64_t states = 0;       // distinct
  uint64_t transitions = 0;  // taken from them, those to states already known included
  uint32_t depth = 0;        // of the deepest state
  CutBy cut = CutBy::none;
  std::string undecided;  // why a property could not judge some state; empty: all were judged
  bool complete() const { return cut == CutBy::none && undecided.empty(); }
  std::vector<FoundViolation> violations;  // the first of each property
  std::map<std::string, bool> probes;      // whether any path hits them
  std::vector<std::string> by_history;     // properties that keep states from merging
  uint64_t local_states = 0;               // of single nodes
  uint64_t message_kinds = 0;
  uint64_t ledgers = 0;
  uint64_t bytes = 0;                    // of the stored states, at their peak
  std::optional<ExploredInput> input{};  // set by a search
  bool has_own_messages = false;         // a node sent a message to itself (local_steps.h)
  std::vector<std::string> unchecked{};  // properties that need a timed run; set by api::explore
  // The chance that equal hashes have hidden any state is at most 1 in this number.
  uint64_t collision_odds = 0;
};

// A line of a path as sentences (path_story.h).
struct StoryLine {
  uint64_t step = 0;  // 0: the start of the nodes
  bool fact = false;  // what came of a step, or the step itself
  std::string text;
};

}  // namespace ordain
