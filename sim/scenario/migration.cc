#include "sim/scenario/migration.h"

#include "sim/base/rule_versions.h"
#include "sim/fault/message_fault.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/story/playground.h"

namespace ordain {
namespace {

bool predates(EngineRules rules, std::string_view engine) {
  return rules.has(quirk::ended_by(engine));
}

// Each of these mutants is a bug that Raft or Multi-Paxos once had.
void restore_bugs(ScenarioGroup& group, const Protocol& protocol) {
  ClusterPlan& plan = group.plan;
  // The bug of retries is not restored in the log of a replica group.
  if (predates(plan.rules(), "0.8") && !protocol.role_only)
    plan.old_bugs = {"rf.retry_storm", "mp.retry_storm"};
  if (predates(plan.rules(), "0.10")) {
    plan.old_bugs.insert(plan.old_bugs.end(), {"rx.ack_before_removal", "rx.snap_loop"});
    std::erase(group.properties, "no_snapshot_loop");  // it would end the run at that bug
  }
}

}  // namespace

void migrate_scenario(Scenario& scenario, const Registry& registry) {
  for (ScenarioGroup& group : scenario.groups) restore_bugs(group, *registry.find(group.protocol));
  // The limit on messages in flight did not depend on the number of nodes.
  if (predates(scenario.rules(), "0.8") && scenario.limits.messages == 0)
    scenario.limits.messages = scenario.limits.waiting;
}

// A link or disk fault also reset the settings that it did not name.
void migrate_fault(Action& fault, EngineRules rules) {
  if (!predates(rules, "0.4") || message_fault(fault) != nullptr) return;
  if (auto* link = fault.as<faults::Link>()) link->settings = kEverySetting;
  if (auto* disk = fault.as<faults::Disk>()) disk->settings = kEverySetting;
}

// A story's default replaced a written setting that equalled the protocol's default.
void migrate_story_config(Value& config, const Protocol& protocol, const ClusterPlan& plan) {
  if (!predates(plan.rules(), "0.12")) return;
  for (const auto& action : all_actions(protocol)) {
    const Value defaults = action->defaults != nullptr ? action->defaults(plan) : Value();
    for (const Key& key : defaults.keys) {
      const Field* field = protocol.config->find(key.name);
      SIM_ASSERT(field != nullptr);
      if (write_value(field->write(plan.config.get())) == write_value(field->fallback))
        config.erase(key.name);
    }
  }
}

// A setting, as in a link of 0.11, selects the playground as it was before it had a spare server.
// A file that itself has such old rules keeps its spare.
void migrate_playground(Value& tree, const SettingList& settings) {
  const auto is_old = [](const Value& each) { return predates(rules_of_tree(each), "0.12"); };
  if (tree.at_pointer("/playground/spare") == nullptr || is_old(tree)) return;
  Value changed = tree;
  apply_setting_list(changed, settings);
  if (is_old(changed)) tree = without_spare(std::move(tree));
}

}  // namespace ordain
