// Applies operations_complete.h to a user's own clients, which have no known share of the
// operations and mark none as fresh. After healing, every operation of a client is fresh until one
// of them has a response.
#pragma once

#include <map>
#include <set>

#include "protocols/kv/operations_complete.h"

namespace ordain::kv {

class OwnOperationsComplete : public Hears<OwnOperationsComplete> {
 public:
  static constexpr PropertyText kText = OperationsComplete::kText;
  explicit OwnOperationsComplete(const ClientConfig& config);
  // Without a client it is no liveness property, so that no run counts as recovered. Only then does
  // the model checker see it, and it has no state.
  PropertyKind kind() const override {
    return clients_.empty() ? PropertyKind::always : kText.kind;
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
    std::set<uint64_t> open{};                     // the numbers of its operations in flight
    std::map<uint64_t, std::string_view> fresh{};  // the functions of the fresh ones among them
    bool owes_response = false;  // it is healthy, and no fresh operation has had a response
    bool has_invoked = false;    // since healing
    bool has_failed = false;     // a fresh operation has failed without a response
    bool is_pending() const { return owes_response || !fresh.empty(); }
  };
  struct Stuck {
    NodeId client{};  // invalid if only `inner_` is pending
    std::string reason{};
    bool is_idle = false;
  };
  Stuck stuck_client() const;

  uint32_t servers_;
  OperationsComplete inner_;
  std::map<NodeId, Progress> clients_;  // without those of a story
};

}  // namespace ordain::kv
