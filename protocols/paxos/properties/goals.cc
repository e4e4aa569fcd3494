#include "protocols/paxos/properties/goals.h"

namespace ordain::paxos {

// Learning is volatile; a vote is not, and a restart tells of it.
void DecidedInCore::on_lifecycle(NodeId node, Lifecycle, const FactEvent&, Report&) {
  servers_[node].learned = false;
}

std::vector<NodeId> DecidedInCore::still_waiting() const {
  std::vector<NodeId> out;
  bool voted = false;
  for (NodeId node : core_) {
    const bool known = node.value < servers_.values().size();
    const Server server = known ? servers_.values()[node.value] : Server{};
    voted |= server.voted;
    if (node.value < learners_ && !server.learned) out.push_back(node);
  }
  if (!voted) out.clear();
  return out;
}

bool DecidedInCore::reached() const { return still_waiting().empty(); }

std::string DecidedInCore::pending() const {
  std::string names;
  for (NodeId node : still_waiting()) names += (names.empty() ? "" : ", ") + name_of(node);
  if (names.empty()) return "";
  return (votes_.chosen().empty() ? "no value is chosen, so none has been learned by "
                                  : "the chosen value has not been learned by ") +
         names;
}

GoalSubject DecidedInCore::pending_subject() const {
  const std::vector<NodeId> waiting = still_waiting();
  return {waiting.empty() ? kNoNode : waiting.front()};
}

namespace {

kv::ClientConfig client_config(const Setting& setting) {
  kv::ClientConfig config;
  config.servers = setting.servers;
  config.clients = setting.clients;
  config.story_clients = setting.story_clients;
  config.operations = setting.operations;
  return config;
}

}  // namespace

OperationsComplete::OperationsComplete(const Setting& setting)
    : proposals_(client_config(setting)) {}

void OperationsComplete::on_operation(const OpRecord& record, Report& report) {
  if (record.op.function == Function::cas) proposals_.on_operation(record, report);
}

void OperationsComplete::on_lifecycle(NodeId node, Lifecycle what, const FactEvent& place,
                                      Report& report) {
  proposals_.on_lifecycle(node, what, place, report);
}

}  // namespace ordain::paxos
