#include "sim/core/restart_evidence.h"

#include "sim/base/quirks/simulator.h"

namespace ordain {

RestartKind simulated_restart(bool is_damaged, EngineRules rules) {
  if (rules.has(quirk::recovery_reports_trusted)) return RestartKind::unobserved;
  return is_damaged ? RestartKind::damaged_disk : RestartKind::intact_disk;
}

}  // namespace ordain
