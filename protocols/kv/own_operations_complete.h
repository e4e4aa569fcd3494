// Applies operations_complete.h to a user's own clients, which have no known share of the
// operations and mark none as fresh. After healing, every operation of a client is fresh until one
// of them has a response.
#pragma once

#include <map>
#include <set>

#include "protocols/kv/operations_complete.h"
#include "sim/base/rule_versions.h"

namespace ordain::kv {

class OwnOperationsComplete : public Hears<OwnOperationsComplete> {
 public:
  static constexpr PropertyText kText = OperationsComplete::kText;
  // When a client owes a new operation after healing. It must always end those in flight, and
  // unless the demand is `never`, it must also get a response to any new one.
  enum class Demand : uint8_t { never, if_idle, always };
  OwnOperationsComplete(const ClientConfig& config, Demand demand, EngineRules rules);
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
    bool is_of_story = false;
    Demand demand = Demand::never;
    // These three map the numbers of operations to their functions.
    std::map<uint64_t, std::string_view> open{};     // in flight
    std::map<uint64_t, std::string_view> fresh{};    // those of them that are fresh
    std::map<uint64_t, std::string_view> overdue{};  // those from before healing, if it `may_rest`
    bool may_rest = false;       // it is healthy, and need not invoke another operation
    bool owes_response = false;  // it is healthy, and no fresh operation has had a response
    bool has_invoked = false;    // since healing
    bool has_failed = false;     // a fresh operation has failed without a response
    bool is_pending() const { return owes_response || !fresh.empty() || !overdue.empty(); }
  };
  struct Stuck {
    NodeId client{};  // invalid if only `inner_` is pending
    std::string reason{};
    bool is_idle = false;
  };
  Stuck stuck_client() const;

  uint32_t servers_;
  OperationsComplete inner_;
  std::map<NodeId, Progress> clients_;
  bool applies_ = false;  // it is demanded in any case, or a client has reported an operation
  bool is_healed_ = false;
};

}  // namespace ordain::kv
