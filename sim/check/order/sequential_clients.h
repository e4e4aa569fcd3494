// What the methods of checking sequential consistency share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/order/verdict.h"

namespace ordain::check::order {

// Returns each operation's client, numbered from 0. After an indeterminate operation, a process
// continues as a new client.
std::vector<uint32_t> clients_of(const History& history);

// Returns the finding of a history that is not sequentially consistent, without operations.
Finding no_sequential_order(const std::string& reason);
// Adds an operation to a finding, and a line to its words.
void list_operation(const History& history, uint32_t operation, Finding& finding);

}  // namespace ordain::check::order
