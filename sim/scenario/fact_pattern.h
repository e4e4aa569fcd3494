// `when`: which reports of which fact a fault waits for.
#pragma once

#include "sim/scenario/fault_text.h"

namespace ordain {

class MessageCatalog;

// Returns the fields with the values of their enumerations: "txn, outcome (commit, abort)".
std::string fact_fields_text(const FactType& type);

FactPattern read_fact_pattern(const At& at, const fault_text::When& text,
                              const std::vector<const FactType*>& facts, Reading& reading);
// The same with the rules and declarations of the catalog's scenario. `catalog` may be null.
FactPattern read_fact_pattern(const At& at, const fault_text::When& text,
                              const std::vector<const FactType*>& facts,
                              const MessageCatalog* catalog, Reading& reading);

}  // namespace ordain
