// The faults that select messages by their type and fields. Only a world with such rules has this
// part. A fault is known by its index in ActiveFaults.
#pragma once

#include <set>
#include <tuple>

#include "sim/fault/message_fault.h"
#include "sim/world/parts/active_faults.h"
#include "sim/world/parts/transport.h"
#include "sim/world/population.h"

namespace ordain::detail {

using MessageName = std::tuple<NodeId, NodeId, uint64_t>;  // sender, receiver, number on the link

inline MessageName name_in_flight(const Pending& message) {
  return {message.from, message.node, message.number};
}

// Makes the choice "fault RULE#STRIKE.ORDINAL shape".
bool happens(const Choices& choices, StrikeId id, uint64_t ordinal, Ratio chance);

// The parts on which these faults act.
struct Links {
  Environment& env;
  Transport& transport;
  ActiveFaults& faults;
  const Population& nodes;
};

class MessageFaults {
 public:
  using Flow = std::tuple<NodeId, NodeId, uint16_t, uint16_t>;  // one direction of a connection
  struct Send {
    NodeId from;
    Effect effect;
  };

  void begin(const Links& links, uint32_t index);
  void end(uint32_t index);
  bool is_in_force(uint32_t index) const;
  bool end_holds();  // returns whether one was in force
  void end_all();

  bool is_idle() const { return selections_.empty() && waits_.empty() && delayed_until_.empty(); }
  // Applies the faults in force to a message that has just entered the queue. Returns the single
  // faults that have selected it, which are now due.
  std::vector<StrikeId> intercept(const Links& links, uint32_t slot);
  // Returns the faults that have selected the message and hold it.
  std::vector<uint32_t> holders(const Pending& message) const;
  bool holds(const Pending& message) const;  // it may also wait behind one that is selected

  // single_message_faults.cc. The action's targets must be named.
  void await(StrikeId id, const Action& action, const std::string& name, Time now);
  // Injects a single fault that is due. Returns the packets that the world must send for it.
  std::vector<Send> end_wait(const Links& links, StrikeId id);

 private:
  using Name = MessageName;
  // A fault that is in force.
  struct Selection {
    uint32_t index = 0;
    MessageEffect effect{};
    uint64_t matches = 0;
    std::map<Name, bool> chosen{};               // of each match; a copy shares the decision
    std::set<std::pair<Name, bool>> affected{};  // with whether it was the copy
    std::map<std::pair<NodeId, NodeId>, uint64_t> first_affected{};  // on each FIFO link
    std::map<Name, Payload> told{};  // by a lie; a copy says the same

    // Returns whether it has affected an earlier message of the same FIFO link.
    bool precedes(const Pending& message) const;
    bool holds(const Pending& message) const;
  };
  // A single fault that is due, and waits for its message.
  struct Wait {
    StrikeId id;
    Action action;
    std::string name;
    Time from;
    uint64_t matches = 0;
    std::map<std::tuple<NodeId, NodeId, std::string>, uint32_t> matches_by_link_and_type{};
    std::optional<Name> selected{};
  };

  static const MessageFault& fault_of(const Links& links, const Selection& selection);
  static bool chooses(const Links& links, Selection& selection, const Pending& message);
  bool apply(const Links& links, Selection& selection, uint32_t slot, bool is_newest);
  void tell_lie(const Links& links, Selection& selection, Pending& message);

  std::vector<StrikeId> offer_to_waits(const Links& links, const Pending& message);
  void queue_behind_delayed(Scheduler& queue, uint32_t slot) const;
  static const MessageFault& record(const Links& links, const Wait& wait, const Pending& message);

  std::vector<Selection> selections_;
  std::vector<Wait> waits_;
  std::map<Flow, Time> delayed_until_;
  std::map<Name, Payload> truths_;  // of the messages that one or more lies have changed
};

}  // namespace ordain::detail
