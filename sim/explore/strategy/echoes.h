// Aims late copies (late_copies.h). An echo is a copy of an old message that arrives when it is
// most likely to be taken for a new one: right after its receiver has reported a rare fact, or has
// begun another round of the request that the message answered.
//
// The network decides on a copy when a message is sent, long before that moment. A trial run
// therefore inserts its echoes directly, and notes the choices that would have produced them. The
// run is then repeated with these choices, and only the repetition is reported. Its repro has
// ordinary overrides.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "sim/base/number_map.h"
#include "sim/explore/strategy/aim_dice.h"
#include "sim/world/world.h"

namespace ordain {

class Echoes {
 public:
  using Note = std::function<void(const Site&, uint64_t value)>;

  // A copy is at most as late as its link allows, or between servers at most `tail`.
  Echoes(uint64_t key, Duration tail);

  // Call for each event of the trial run, before the next step.
  void observe(const TraceEvent& event, const World& world);
  // Inserts the echoes that are due. `note` is told of their choices, and may be empty.
  void before_step(World& world, const Note& note) {
    if (!due_.empty()) insert_due(world, note);
  }
  const Overrides& choices() const { return choices_; }

 private:
  // A message that its link could have duplicated, but has not.
  struct Original {
    NodeId from, to;
    uint16_t channel = 0;
    uint64_t number = 0;
    Payload payload;
    Time earliest, latest;  // at which a copy may arrive
  };
  // The messages of one type on one link.
  struct Flow {
    uint64_t type = 0;
    uint64_t answers = 0;  // the type that their receiver had sent last on the opposite link
    uint64_t rounds = 0;   // of messages that differ from their predecessors
    uint64_t latest_hash = 0;
    Time latest_sent{};
    std::vector<Original> originals{};  // the oldest first
  };
  struct Link {
    std::vector<uint32_t> flows;  // places in `flows_`
    uint64_t latest_type = 0;     // that was delivered
  };
  struct Receiver {
    std::vector<uint32_t> flows;
    std::map<uint64_t, uint64_t> reports;  // by kind of fact
  };

  Link& link(NodeId from, NodeId to);  // the reference is valid until the next call
  uint32_t place_of_flow(NodeId from, NodeId to, uint64_t type);
  void note_send(const TraceEvent& send, const World& world);
  void note_request(const TraceEvent& send, Flow& flow, bool continues_burst);
  void note_fact(const TraceEvent& report);
  void insert_due(World& world, const Note& note);
  void insert(const Original& original, Time arrival, World& world, const Note& note);

  AimDice dice_;
  uint64_t key_;  // selects the types of message
  Duration tail_;
  bool follows_facts_;  // instead of requests; each would use up the other's messages
  std::vector<Flow> flows_;
  std::vector<Link> links_;
  NumberMap link_places_;
  std::vector<Receiver> receivers_;
  std::optional<uint32_t> newest_;  // the flow whose last original the next event may rule out
  std::vector<uint32_t> due_;       // flows
  Overrides choices_;
};

}  // namespace ordain
