#include "protocols/kv/own_operations_complete.h"

#include <algorithm>

namespace ordain::kv {
namespace {

// No client is excused because it has issued its share.
ClientConfig endless_clients(ClientConfig config) {
  config.operations = UINT64_MAX;
  return config;
}

}  // namespace

OwnOperationsComplete::OwnOperationsComplete(const ClientConfig& config)
    : servers_(config.servers), inner_(endless_clients(config)) {
  for (uint32_t i = 0; i + config.story_clients < config.clients; ++i)
    clients_[NodeId(config.servers + i)] = {};
}

void OwnOperationsComplete::on_operation(const OpRecord& record, Report& report) {
  const auto found = clients_.find(record.client);
  if (found == clients_.end()) return;
  Progress& client = found->second;
  OpRecord marked = record;
  OpEvent& op = marked.op;
  if (op.phase == OpPhase::invoke) {
    op.fresh = client.open[op.number] = client.owes_response;
    client.has_invoked |= op.fresh;
  } else {
    const auto open = client.open.extract(op.number);
    op.fresh = open && open.mapped() && op.asked && op.phase != OpPhase::indeterminate;
    if (op.fresh) client.owes_response = false;
  }
  inner_.on_operation(marked, report);
}

void OwnOperationsComplete::on_lifecycle(NodeId node, Lifecycle what, const FactEvent& place,
                                         Report& report) {
  const auto found = clients_.find(node);
  if (what == Lifecycle::restarted && found != clients_.end()) found->second.open.clear();
  inner_.on_lifecycle(node, what, place, report);
}

void OwnOperationsComplete::on_heal(const std::vector<NodeId>& core) {
  for (const NodeId node : core) {
    if (clients_.contains(node)) clients_[node].owes_response = true;
  }
  inner_.on_heal(core);
}

bool OwnOperationsComplete::reached() const {
  return inner_.reached() && std::none_of(clients_.begin(), clients_.end(),
                                          [](const auto& one) { return one.second.owes_response; });
}

NodeId OwnOperationsComplete::idle_client() const {
  for (const auto& [node, client] : clients_) {
    if (!client.owes_response || client.has_invoked) continue;
    if (client.open.empty() || inner_.reached()) return node;
  }
  return kNoNode;
}

std::string OwnOperationsComplete::pending() const {
  const NodeId idle = idle_client();
  if (!idle.valid()) return inner_.pending();
  return "c" + std::to_string(idle.value - servers_ + 1) +
         " has invoked no operation since healing; its on_liveness_phase() must start one";
}

std::string OwnOperationsComplete::pending_signature() const {
  return idle_client().valid() ? "idle_client" : "";
}

GoalSubject OwnOperationsComplete::pending_subject() const {
  const NodeId idle = idle_client();
  return idle.valid() ? GoalSubject{idle} : inner_.pending_subject();
}

}  // namespace ordain::kv
