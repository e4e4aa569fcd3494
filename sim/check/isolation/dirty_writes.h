// Registers do not show the order of their versions, so no write cycle can be proved for them. One
// sign of a dirty write remains: a committed transaction writes a key, and then reads the value of
// a concurrent transaction there. It may also just have missed its own write.
#pragma once

#include <string>

#include "sim/check/isolation/transactions.h"

namespace ordain::check::isolation {

// Describes the first such read, or returns "". Requires registers with unique values.
std::string sign_of_dirty_write(const Transactions& transactions);

}  // namespace ordain::check::isolation
