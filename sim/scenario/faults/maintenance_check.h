// Checks a maintenance fault against the protocol and its cluster file.
#pragma once

#include "sim/fault/maintenance.h"
#include "sim/scenario/reading.h"

namespace ordain {

// Also restricts a target such as "any" to the servers that have the fault's version or task.
// `catalog` is null if the protocol has no administrator. Other actions are left as they are.
void check_maintenance(const At& at, const MaintenanceCatalog* catalog, Action& action,
                       Reading& reading);

}  // namespace ordain
