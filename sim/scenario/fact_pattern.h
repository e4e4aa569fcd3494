// `when`: which reports of which fact a fault waits for.
#pragma once

#include "sim/scenario/fault_text.h"

namespace ordain {

// Returns the fields with the values of their enumerations: "txn, outcome (commit, abort)".
std::string fact_fields_text(const FactType& type);

FactPattern read_fact_pattern(const At& at, const fault_text::When& text,
                              const std::vector<const FactType*>& facts, Reading& reading);

}  // namespace ordain
