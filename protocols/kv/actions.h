// The actions of stories on keys and values. kv::Driver issues them.
#pragma once

#include "sim/scenario/actions.h"

namespace ordain::kv {

// The argument of each of these actions.
struct StoryOperation {
  Function function = Function::get;  // or put, cas or txn
  uint64_t key = 0;
  int64_t value = 0;      // to write, or for a cas to compare with
  int64_t new_value = 0;  // of a cas
  Transaction parts{};    // the same operation as a transaction
};

ActionSpec put_action();
ActionSpec get_action();

ActionList register_actions();     // put, get and cas
ActionList transaction_actions();  // those, and transaction

}  // namespace ordain::kv
