// Applies operations_complete.h to a user's own clients, which have no known share of the
// operations and mark none as fresh. After healing, every operation of a client is fresh until one
// of them has a response.
#pragma once

#include <map>
#include <set>

#include "protocols/kv/operations_complete.h"
#include "sim/scenario/protocol.h"

namespace ordain::kv {

class OwnOperationsComplete : public Hears<OwnOperationsComplete> {
 public:
  static constexpr PropertyText kText = OperationsComplete::kText;
  // When a client owes a new operation after healing. Otherwise it only ends those in flight.
  enum class Demand : uint8_t { never, with_history, always };
  OwnOperationsComplete(const ClusterPlan& plan, Demand demand);
  // Without a client it is no liveness property, so that no run counts as recovered. Only then does
  // the model checker see it, and it has no state. Clients that report only facts count as none.
  PropertyKind kind() const override {
    return clients_.empty() || (is_healed_ && !applies_) ? PropertyKind::always : kText.kind;
  }
  bool encode(Encoder& /*out*/) const override { return clients_.empty(); }
  bool wants_operations() const override { return !clients_.empty(); }
  void on_operation(const OpRecord& record, Report& report) override;
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent& place, Report& report) override;
  void on_heal(const std::vector<NodeId>& core) override;
  bool reached() const override;
  std::string pending() const override;
  std::string pending_signature() const override;
  GoalSubject pending_subject() const override;
  std::string progress(Time now) const override { return inner_.progress(now); }

 private:
  struct Progress {
    bool is_of_story = false, must_invoke = false;
    std::set<uint64_t> open{};                     // the numbers of its operations in flight
    std::map<uint64_t, std::string_view> fresh{};  // the functions of the fresh ones among them
    std::set<uint64_t> overdue{};  // those of them since before healing, unless it `must_invoke`
    bool owes_response = false;    // it is healthy, and no fresh operation has had a response
    bool has_invoked = false;      // since healing
    bool has_failed = false;       // a fresh operation has failed without a response
    bool is_pending() const { return owes_response || !fresh.empty() || !overdue.empty(); }
  };
  struct Stuck {
    NodeId client{};  // invalid if only `inner_` is pending
    std::string reason{};
    bool is_idle = false;
  };
  static void follow(const OpEvent& op, Progress& client);
  Stuck stuck_client() const;

  uint32_t servers_;
  OperationsComplete inner_;
  std::map<NodeId, Progress> clients_;
  bool applies_;  // it is demanded in any case, or a client has reported an operation
  bool is_healed_ = false;
};

}  // namespace ordain::kv
