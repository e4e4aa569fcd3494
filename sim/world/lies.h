// The lies of Byzantine servers that a fault has chosen, and the record of any deviation.
#pragma once

#include "sim/core/deviation.h"
#include "sim/fault/chosen_lie.h"
#include "sim/world/parts/active_faults.h"

namespace ordain {

class NodeTable;

// Returns why a node that is not Byzantine cannot lie.
std::string why_honest(const Groups& groups, NodeId node);

// Returns some recent messages that a Byzantine server has received or made.
std::vector<Payload> heard_messages(const NodeTable& table, uint32_t slot);

// `nodes` is a World or its Population.
template <class Nodes>
ChosenLie::Outcome try_lie(const ChosenLie& lie, const Groups& groups, const Nodes& nodes,
                           NodeId sender, const Payload& truth, uint16_t channel) {
  if (!nodes.is_faulty(sender)) return {{}, why_honest(groups, sender)};
  const Signer liar{groups[nodes.group(sender)].inside(sender), nodes.group(sender)};
  return lie.apply(truth, liar, heard_messages(nodes.table(sender), nodes.slot(sender)),
                   FieldText(groups, channel));
}

// Adds the server to StruckFault::deviated of the story's faults that have made it Byzantine.
void note_deviator(detail::ActiveFaults& faults, NodeId server);
void record_deviation(detail::Environment& env, detail::ActiveFaults& faults, NodeId from,
                      NodeId to, uint16_t channel, const Deviation& deviation, uint64_t nth);

}  // namespace ordain
