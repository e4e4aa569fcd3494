// The comparison as a table, with a column for each method and rows for each change of the ring.
#pragma once

#include <memory>

#include "sim/check/summary.h"

namespace ordain::placement {

std::unique_ptr<Summary> make_method_table();

}  // namespace ordain::placement
