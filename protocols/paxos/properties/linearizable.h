// Linearizability of what clients see: the decision as a write-once register that holds 0 until it
// is decided.
#pragma once

#include "sim/check/hears.h"
#include "sim/check/lin/run_property.h"

namespace ordain::paxos {

class Linearizable : public PropertyOf<Linearizable, check::lin::RunProperty> {
 public:
  static constexpr PropertyText kText{
      "linearizable", "the history is linearizable with respect to a write-once register"};
  Linearizable();

 private:
  Said said_by(const OpRecord& record) const override;
};

}  // namespace ordain::paxos
