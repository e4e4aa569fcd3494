// Translates what an earlier engine meant by a scenario into today's settings, so that no protocol
// and no run asks for those rules. An old behaviour that no setting expresses is a quirk instead
// (sim/base/quirks.h).
//
// What is decoded changes, but not the scenario's tree: a seed token hashes it, and a repro that is
// saved again keeps its "fault_semantics", and so is migrated again.
#pragma once

#include "sim/scenario/request/setting.h"
#include "sim/scenario/scenario.h"

namespace ordain {

void migrate_scenario(Scenario& scenario, const Registry& registry);

void migrate_fault(Action& fault, EngineRules rules);

// Requires that the plan has a story, and that its configuration was parsed from `config`.
void migrate_story_config(Value& config, const Protocol& protocol, const ClusterPlan& plan);

// This one does edit the tree, before the settings apply: it restores the file as it was released.
void migrate_playground(Value& tree, const SettingList& settings);

}  // namespace ordain
