// Liveness as clients see it: after healing, each client's fresh operations (fresh.h) are answered,
// and so are its operations that were in flight.
// A client that issues none needs one response, unless it has no operations left. Giving up
// (indeterminate) is no response.
#pragma once

#include <map>
#include <set>

#include "protocols/kv/client_config.h"
#include "sim/base/small_map.h"
#include "sim/check/hears.h"

namespace ordain::kv {

class OperationsComplete : public Hears<OperationsComplete> {
 public:
  static constexpr PropertyText kText{
      "operations_complete", "after healing, each client gets responses to its new requests",
      PropertyKind::eventually};
  explicit OperationsComplete(const ClientConfig& config);
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report&) override;
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent& place, Report&) override;
  void on_heal(const std::vector<NodeId>& core) override;
  bool reached() const override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;
  std::string progress(Time now) const override;
  bool is_exempt_from_deadline() const override;

 private:
  uint32_t servers_;
  std::map<NodeId, uint64_t> shares_;  // how many operations each client issues in all
  std::map<NodeId, uint64_t> ended_;   // operations that are over, whatever their outcome
  std::set<NodeId> waiting_;           // clients of the core without an answer since the healing
  bool healed_ = false;
  std::set<NodeId> answered_;                 // clients with a response since healing
  std::map<NodeId, std::string_view> fresh_;  // the fresh operation that each client waits for
  Time first_fresh_ = Time::max();

  struct Checks {
    SmallMap<uint64_t, std::string_view> in_flight{};  // by number: those issued before healing
    bool began = false;  // the client has issued a fresh operation, so it also retries the others
    uint64_t passed = 0;
    NodeId server{};  // that must answer the fresh operation
    bool awaits_retry() const { return began && !in_flight.empty(); }
  };
  bool checks_whole_service_ = false;
  std::map<NodeId, Checks> checks_;  // by client
};

}  // namespace ordain::kv
