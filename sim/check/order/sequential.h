// Sequential consistency (Lamport 1979): one order of all operations, which keeps each client's own
// order and explains every result; real time plays no part. It is not local, so all objects are
// judged together. An indeterminate operation may be left out, and its client's later operations
// need not follow it.
//
// Three exact methods are tried in turn: the check of linearizability, which is stronger; for
// registers whose reads name their writes, sequential_registers.h; and sequential_search.h.
#pragma once

#include "sim/check/history.h"
#include "sim/check/lin/check.h"
#include "sim/check/order/verdict.h"

namespace ordain::check::order {

struct SequentialVerdict : Verdict {
  lin::Spent spent = lin::Spent::Nothing;  // the limit that left it unknown
};

// Each method has the whole of `options.limits`.
SequentialVerdict check_sequential(const History& history, const lin::Options& options);

}  // namespace ordain::check::order
