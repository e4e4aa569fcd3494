#include "protocols/kv/operations_complete.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::kv {

OperationsComplete::OperationsComplete(const ClientConfig& config)
    : servers_(config.servers), checks_whole_service_(config.checks_whole_service) {
  for (uint32_t i = 0; i < config.clients; ++i) {
    shares_[NodeId(config.servers + i)] = config.share(i);
  }
}

void OperationsComplete::on_operation(const OpRecord& record, Report&) {
  const OpEvent& op = record.op;
  Checks& checks = checks_[record.client];
  if (op.phase == OpPhase::invoke) {
    if (!healed_ && checks_whole_service_) checks.in_flight[op.number] = shown_function(op);
    if (!op.fresh) return;
    checks.began = true;
    checks.server = op.server;
    fresh_[record.client] = shown_function(op);
    first_fresh_ = std::min(first_fresh_, record.time);
    return;
  }
  const uint64_t ended = ++ended_[record.client];
  checks.in_flight.erase(op.number);
  if (!healed_) return;
  if (op.fresh) checks.passed += fresh_.erase(record.client);
  const bool answered = op.asked && (op.phase == OpPhase::ok || op.phase == OpPhase::failed);
  if (answered) answered_.insert(record.client);
  if (answered || ended >= shares_[record.client]) waiting_.erase(record.client);
}

// A restarted client begins its share again.
void OperationsComplete::on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) {
  if (what != Lifecycle::restarted || shares_.count(node) == 0) return;
  ended_[node] = 0;
  checks_[node].in_flight.clear();
  if (healed_ && shares_[node] > 0) waiting_.insert(node);
}

void OperationsComplete::on_heal(const std::vector<NodeId>& core) {
  healed_ = true;
  for (NodeId node : core) {
    const auto share = shares_.find(node);
    if (share != shares_.end() && ended_[node] < share->second) waiting_.insert(node);
  }
}

bool OperationsComplete::reached() const {
  return waiting_.empty() && fresh_.empty() &&
         std::none_of(checks_.begin(), checks_.end(),
                      [](const auto& entry) { return entry.second.awaits_retry(); });
}

// The service has recovered when each client's write and read have succeeded.
bool OperationsComplete::is_exempt_from_deadline() const {
  return checks_whole_service_ && waiting_.empty() &&
         std::all_of(fresh_.begin(), fresh_.end(),
                     [&](const auto& entry) { return checks_.at(entry.first).passed >= 2; });
}

std::string OperationsComplete::pending() const {
  std::vector<std::string> unanswered, operations;
  for (const auto& [client, share] : shares_) {
    const auto fresh = fresh_.find(client);
    const auto found = checks_.find(client);
    const Checks checks = found != checks_.end() ? found->second : Checks{};
    if (fresh == fresh_.end() && !waiting_.contains(client) && !checks.awaits_retry()) continue;
    const std::string name = "c" + std::to_string(client.value - servers_ + 1);
    if (fresh != fresh_.end() && answered_.contains(client)) {
      operations.push_back(name + "'s " + std::string(fresh->second) +
                           (checks.server.valid() ? " at " + name_of(checks.server) : ""));
    } else if (!checks.in_flight.empty()) {
      unanswered.push_back(name + "'s " + std::string(checks.in_flight.begin()->second));
    } else {
      unanswered.push_back(name);
    }
  }
  if (!unanswered.empty()) return "no response since healing for " + join(unanswered, ", ");
  if (operations.empty()) return "";
  return "an operation issued after healing has not succeeded: " + join(operations, ", ");
}

GoalSubject OperationsComplete::pending_subject() const {
  NodeId answered;  // pending() names these clients only if there are no others
  for (const auto& [client, share] : shares_) {
    const auto checks = checks_.find(client);
    if (fresh_.contains(client) && answered_.contains(client)) {
      if (!answered.valid()) answered = client;
    } else if (fresh_.contains(client) || waiting_.contains(client) ||
               (checks != checks_.end() && checks->second.awaits_retry())) {
      return {client};
    }
  }
  return {answered};
}

// A bound that suits the workload may be too short for an election and two more operations.
std::string OperationsComplete::progress(Time now) const {
  constexpr Duration kLeastTime = seconds(2);
  if (!waiting_.empty() || fresh_.empty() || now - first_fresh_ >= kLeastTime) return "";
  return "the liveness checks ran for only " + format_duration(now - first_fresh_);
}

}  // namespace ordain::kv
