// Faults as a scenario spells them: when (`at`, `every`, `when`), what (one action), for how long.
#pragma once

#include <vector>

#include "sim/fault/fault_spec.h"
#include "sim/fault/swarm.h"
#include "sim/scenario/field_table.h"

namespace ordain {

struct MaintenanceCatalog;

// What a fault's words refer to: facts by name, and the configurations that `link` and `disk` start
// from.
struct FaultContext {
  const std::vector<const FactType*>& facts;
  const NetworkConfig& network;
  const DiskConfig& disk;
  EngineRules stored_rules{};
  EngineRules rules() const { return stored_rules; }
  bool has_leader = false;  // declared by a protocol; a fact named `elected` counts without it
  bool runs_programs = false;
  const MaintenanceCatalog* maintenance = nullptr;
  class MessageCatalog* messages = nullptr;  // null: the types of messages are not checked
};

inline constexpr size_t kMaxFaults = 10'000;

std::shared_ptr<const AnyTable> fault_table();

// Reports the keys of a "disk" object that need programs, unless the scenario runs some.
void check_disk_keys(const At& at, const FaultContext& context, Reading& reading);
std::shared_ptr<const AnyTable> swarm_table();

// Reads an object with the keys of "when".
Trigger read_pattern(const At& at, const FaultContext& context, Reading& reading);
FaultRule read_fault(const At& at, const FaultContext& context, Reading& reading);
std::vector<FaultRule> read_faults(const At& at, const FaultContext& context, Reading& reading);
// Checks that each id in "keep_faults" is that of a rule.
void check_kept_faults(const At& at, const std::vector<FaultRule>& rules, Reading& reading);
SwarmSpec read_swarm(const At& at, const FaultContext& context, Reading& reading);

}  // namespace ordain
