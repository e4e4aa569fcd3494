// The policy of a run whose servers are programs.
#pragma once

#include "sim/run/policy.h"

namespace ordain::detail {

class ProgramPolicy : public RunPolicy {
 public:
  std::unique_ptr<RunPolicy> clone() const override {
    return std::make_unique<ProgramPolicy>(*this);
  }
  void begin(const RunSpec& spec) override;
  void on_observations(const PolicyContext& run) override;
  bool on_time(const PolicyContext& run) override;

 private:
  bool faults_share_boot_seed_ = false;
};

}  // namespace ordain::detail
