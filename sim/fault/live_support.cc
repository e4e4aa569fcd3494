#include "sim/fault/live_support.h"

#include "sim/base/error.h"
#include "sim/fault/fault_table.h"

namespace ordain {

void require_live_support(const Action& fault) {
  const FaultRow& row = row_of(fault);
  const std::string name(row.text.name);
  if (message_fault(fault) != nullptr) {
    throw InputError(name, Problem{"", "live mode cannot select single messages", "",
                                   R"(use a "link" fault, or simulate it with `run`)"});
  }
  if (row.support.live) return;
  throw InputError(name,
                   Problem{"", "live mode cannot inject this fault", "", "simulate it with `run`"});
}

}  // namespace ordain
