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
    client.open.insert(op.number);
    op.fresh = client.owes_response;
    if (op.fresh) client.fresh[op.number] = shown_function(op);
    client.has_invoked |= op.fresh;
  } else {
    client.open.erase(op.number);
    const bool was_fresh = client.fresh.erase(op.number) > 0;
    // A client may report its own timeout as `failed`, so a refusal counts only if it is marked.
    const bool has_failed = op.phase == OpPhase::failed;
    op.fresh = was_fresh && op.asked && (op.phase == OpPhase::ok || (has_failed && op.fresh));
    if (op.fresh) client.owes_response = false;
    client.has_failed |= was_fresh && has_failed && !op.fresh;
  }
  inner_.on_operation(marked, report);
}

void OwnOperationsComplete::on_lifecycle(NodeId node, Lifecycle what, const FactEvent& place,
                                         Report& report) {
  const auto found = clients_.find(node);
  if (what == Lifecycle::restarted && found != clients_.end()) {
    found->second.open.clear();
    found->second.fresh.clear();
  }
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
                                          [](const auto& one) { return one.second.is_pending(); });
}

NodeId OwnOperationsComplete::idle_client() const {
  for (const auto& [node, client] : clients_) {
    if (!client.owes_response || client.has_invoked) continue;
    if (client.open.empty() || inner_.reached()) return node;
  }
  return kNoNode;
}

std::string OwnOperationsComplete::name_of_client(NodeId client) const {
  return "c" + std::to_string(client.value - servers_ + 1);
}

std::string OwnOperationsComplete::pending() const {
  if (const NodeId idle = idle_client(); idle.valid()) {
    return name_of_client(idle) +
           " has invoked no operation since healing; its on_liveness_phase() must start one";
  }
  for (const auto& [node, client] : clients_) {
    if (client.owes_response && client.has_failed) {
      return name_of_client(node) +
             "'s operations since healing have only failed; a refusal that "
             "is a real answer needs .fresh = true";
    }
    if (!client.owes_response && !client.fresh.empty()) {
      return "an operation issued after healing has not ended: " + name_of_client(node) + "'s " +
             std::string(client.fresh.begin()->second);
    }
  }
  return inner_.pending();
}

std::string OwnOperationsComplete::pending_signature() const {
  return idle_client().valid() ? "idle_client" : "";
}

GoalSubject OwnOperationsComplete::pending_subject() const {
  const NodeId idle = idle_client();
  if (idle.valid()) return {idle};
  for (const auto& [node, client] : clients_) {
    if (client.owes_response ? client.has_failed : !client.fresh.empty()) return {node};
  }
  return inner_.pending_subject();
}

}  // namespace ordain::kv
