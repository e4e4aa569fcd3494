// What a bank promises: transfers move money, and neither make nor lose any.
#pragma once

#include "protocols/kv/client_config.h"
#include "sim/check/hears.h"

namespace ordain::kv {

class MoneyConserved : public Hears<MoneyConserved> {
 public:
  static constexpr PropertyText kText{"money_conserved",
                                      "every audit of all accounts finds the initial total"};
  explicit MoneyConserved(const ClientConfig& config)
      : accounts_(config.service == Service::accounts ? config.keys : 0) {}
  bool wants_operations() const override { return accounts_ > 0; }
  void on_operation(const OpRecord& record, Report& report) override;
  bool encode(Encoder&) const override { return true; }  // it remembers nothing

 private:
  uint32_t accounts_;
};

}  // namespace ordain::kv
