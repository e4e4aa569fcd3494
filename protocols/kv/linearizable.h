// Linearizability of what clients see. Each key is judged by itself, as a register, a lock with
// what it guards, or a queue; a bank's accounts are one object. Transactions on registers have a
// property of their own.
#pragma once

#include "protocols/kv/client_config.h"
#include "sim/check/hears.h"
#include "sim/check/isolation/strict_serializable.h"
#include "sim/check/lin/run_property.h"

namespace ordain::kv {

class Linearizable : public PropertyOf<Linearizable, check::lin::RunProperty> {
 public:
  static constexpr PropertyText kText{
      "linearizable",
      "each operation appears to take effect at one instant between its call and its response"};
  explicit Linearizable(const ClientConfig& config = {}, const FactType* executed = nullptr);
  std::vector<const FactType*> facts() const override;
  void on_fact(const FactEvent& event, Report& /*report*/) override;
  bool wants_operations() const override { return !transactions_; }

 private:
  Said said_by(const OpRecord& record) const override;
  bool observed(const OpEvent& op) const;

  Service service_;
  bool transactions_;
  bool leases_;
  const FactType* executed_;  // see declare_executed(); only a bank uses it
};

class StrictSerializable
    : public PropertyOf<StrictSerializable, check::isolation::StrictSerializable> {
 public:
  explicit StrictSerializable(const ClientConfig& config)
      : PropertyOf(config.uses_transactions(), config.servers, config.clients) {}
};

}  // namespace ordain::kv
