#include "protocols/kv/own_operations_complete.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/protocols.h"

namespace ordain::kv {
namespace {

// No client is excused because it has issued its share.
ClientConfig endless(ClientConfig config) {
  config.operations = UINT64_MAX;
  return config;
}

}  // namespace

OwnOperationsComplete::OwnOperationsComplete(const ClientConfig& config, Demand demand,
                                             EngineRules rules)
    : servers_(config.servers), inner_(endless(config)) {
  const bool is_old = rules.has(quirk::checks_on_request);
  if (is_old) demand = Demand::always;
  for (uint32_t i = 0; i < config.clients; ++i) {
    const bool is_of_story = i + config.story_clients >= config.clients;
    if (is_of_story && is_old) break;
    clients_[NodeId(config.servers + i)] = {is_of_story, is_of_story ? Demand::never : demand};
    applies_ |= !is_of_story && demand == Demand::always;
  }
}

void OwnOperationsComplete::on_operation(const OpRecord& record, Report& report) {
  const auto found = clients_.find(record.client);
  if (found == clients_.end()) return;
  Progress& client = found->second;
  applies_ = true;
  OpRecord marked = record;
  OpEvent& op = marked.op;
  if (op.phase == OpPhase::invoke) {
    if (client.is_of_story) client.open = client.overdue = {};  // the story has given up on those
    if (client.demand != Demand::never && std::exchange(client.may_rest, false))
      client.owes_response = true;
    client.open[op.number] = shown_function(op);
    op.fresh = client.owes_response;
    if (op.fresh) client.fresh[op.number] = shown_function(op);
    client.has_invoked |= op.fresh;
  } else {
    client.open.erase(op.number);
    client.overdue.erase(op.number);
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
  if (found == clients_.end()) return;
  Progress& client = found->second;
  if (what == Lifecycle::crashed) client.open = client.overdue = {};
  if (what == Lifecycle::restarted) client.fresh.clear();
  if (!client.may_rest) inner_.on_lifecycle(node, what, place, report);
}

void OwnOperationsComplete::on_heal(const std::vector<NodeId>& core) {
  is_healed_ = true;
  std::vector<NodeId> owing;
  for (const NodeId node : core) {
    if (!clients_.contains(node)) continue;
    Progress& client = clients_[node];
    client.owes_response = client.demand == Demand::always ||
                           (client.demand == Demand::if_idle && client.open.empty());
    client.may_rest = !client.owes_response;
    if (client.may_rest) client.overdue = client.open;
    if (client.owes_response) owing.push_back(node);
  }
  inner_.on_heal(owing);
}

bool OwnOperationsComplete::reached() const {
  return inner_.reached() && std::none_of(clients_.begin(), clients_.end(),
                                          [](const auto& one) { return one.second.is_pending(); });
}

// An idle client comes first, unless it is waiting for a response.
OwnOperationsComplete::Stuck OwnOperationsComplete::stuck_client() const {
  const auto name = [this](NodeId node) { return "c" + std::to_string(node.value - servers_ + 1); };
  for (const auto& [node, client] : clients_) {
    if (!client.owes_response || client.has_invoked) continue;
    if (!client.open.empty() && !inner_.reached()) continue;
    const char* what =
        " has invoked no operation since healing; its on_liveness_phase() must start one";
    return {node, name(node) + what, true};
  }
  for (const auto& [node, client] : clients_) {
    if (!client.overdue.empty()) {
      return {node, "no response since healing for " + name(node) + "'s " +
                        std::string(client.overdue.begin()->second)};
    }
    if (client.owes_response && client.has_failed) {
      return {node, name(node) +
                        "'s operations since healing have only failed; a refusal that is a real "
                        "answer needs .fresh = true"};
    }
    if (!client.owes_response && !client.fresh.empty()) {
      return {node, "an operation issued after healing has not ended: " + name(node) + "'s " +
                        std::string(client.fresh.begin()->second)};
    }
  }
  return {};
}

std::string OwnOperationsComplete::pending() const {
  const Stuck stuck = stuck_client();
  return stuck.client.valid() ? stuck.reason : inner_.pending();
}

std::string OwnOperationsComplete::pending_signature() const {
  return stuck_client().is_idle ? "idle_client" : "";
}

GoalSubject OwnOperationsComplete::pending_subject() const {
  const NodeId client = stuck_client().client;
  return client.valid() ? GoalSubject{client} : inner_.pending_subject();
}

}  // namespace ordain::kv
