// Sequential consistency of registers. A read of a value that is written only once names its write.
// If all do, the question is whether transactions of one operation each are serializable in their
// sessions' order, which sim/check/isolation decides. Otherwise those that do may still refute it.
#pragma once

#include "sim/check/history.h"
#include "sim/check/lin/check.h"
#include "sim/check/order/verdict.h"

namespace ordain::check::order {

// The verdict is unknown for other models, if other reads may matter, and if the budget runs out.
Verdict order_registers(const History& history, const lin::Options& options);

}  // namespace ordain::check::order
