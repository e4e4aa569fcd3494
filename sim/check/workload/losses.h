// The wording of acknowledged updates that a read lacks, for sets, queues, stores and jobs.
#pragma once

#include <string>
#include <vector>

#include "sim/check/history.h"

namespace ordain::check::workload {

struct Loss {
  Value element;
  uint32_t update = 0, read = 0;  // indices of operations
};
using Losses = std::vector<Loss>;

// Keeps one entry for each update, in the order of the acknowledgements.
void sort_losses(const History& history, Losses& losses);

// Returns "2 of 9 keys (4, 6), acknowledged between 1.000s and 2.000s". Requires sorted losses.
std::string losses_text(const History& history, const Losses& losses, size_t acknowledged,
                        const std::string& noun);

}  // namespace ordain::check::workload
