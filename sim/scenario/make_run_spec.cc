#include <algorithm>
#include <functional>

#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/check/healing_adviser.h"
#include "sim/run/policy.h"
#include "sim/run/run_bound.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/faults/byzantine_properties.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/server_names.h"
#include "sim/scenario/server_settings.h"
#include "sim/scenario/story/continuation.h"
#include "sim/scenario/swarm/drawn_story.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/story/story.h"

namespace ordain {
namespace {

// With `diskless_client_crashes`, a client restarts instead.
bool clients_can_die(const Protocol& protocol, const ClusterPlan& plan) {
  if (protocol.runs_programs || plan.rules().has(quirk::clients_never_die)) return false;
  Tolerance own = protocol.tolerates;
  if (protocol.adjust_tolerance) protocol.adjust_tolerance(plan, own);
  return own.crashes && own.client_crashes && !own.diskless_client_crashes;
}

// The entries of all_properties(), without the cost of copying the protocol's for each run.
class PropertyEntries {
 public:
  PropertyEntries(const Protocol& protocol, const ClusterPlan& plan)
      : added_(additions_to(protocol, plan).properties),
        all_(protocol.properties.begin(), protocol.properties.end()) {
    all_.insert(all_.end(), added_.begin(), added_.end());
  }
  PropertyEntries(const PropertyEntries&) = delete;
  PropertyEntries& operator=(const PropertyEntries&) = delete;

  auto begin() const { return all_.begin(); }
  auto end() const { return all_.end(); }

 private:
  std::vector<PropertyEntry> added_;
  std::vector<std::reference_wrapper<const PropertyEntry>> all_;
};

// Of the planted bugs, those that need no line of the protocol's.
std::vector<Slip> slips_of(const ScenarioGroup& group, const Protocol& protocol) {
  std::vector<Slip> out;
  for (const MutantEntry& mutant : protocol.mutants) {
    const auto& on = group.plan.mutants;
    const bool planted = std::find(on.begin(), on.end(), mutant.name) != on.end();
    if (planted && mutant.slip != nullptr) out.push_back(mutant.slip);
  }
  return out;
}

std::function<bool(const std::vector<NodeId>&)> progress_test(const Protocol& protocol,
                                                              const ClusterPlan& plan) {
  if (protocol.can_progress) {
    return [test = protocol.can_progress, plan](const auto& set) { return test(plan, set); };
  }
  if (protocol.recovered == nullptr) return nullptr;
  return [quorum = protocol.quorum(plan)](const auto& set) { return set.size() >= quorum; };
}

// Returns the scenario's limit, with each protocol's recovery fact where the scenario names none.
MaxDown with_declared_recovery(const Scenario& scenario, const Registry& registry) {
  MaxDown out = scenario.max_down;
  for (size_t i = 0; i < scenario.groups.size(); ++i) {
    const FactType* declared = registry.find(scenario.groups[i].protocol)->recovered;
    if (declared == nullptr) continue;
    out.recovering_until.resize(scenario.groups.size());
    if (out.recovering_until[i] == nullptr) out.recovering_until[i] = declared;
  }
  return out;
}

// One call may process all the data, which is read from inputs or else generated.
Duration time_for_data(const Protocol& protocol, const ClusterPlan& plan) {
  constexpr Duration kTimePerByte = microseconds(10);
  Duration out{};
  for (const auto& [name, files] : plan.inputs) {
    for (const InputFile& file : *files)
      out += kTimePerByte * static_cast<int64_t>(file.contents.view().size());
  }
  if (out.ns > 0 || !protocol.demands) return out;
  for (const Demand& demand : protocol.demands(plan)) {
    const auto percent = static_cast<int64_t>(demand.amount * 100 / (demand.most + 1));
    out = std::max(out, kDataHandlerTime / 100 * percent);
  }
  return out;
}

Duration default_handler_time(const Scenario& scenario, const Registry& registry) {
  Duration out{};
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    const Duration own = std::min(protocol.handler_time, kMaxDuration);
    out = std::max(out, own + time_for_data(protocol, group.plan));
  }
  return out;
}

GroupSpec spec_of(const ScenarioGroup& group, const Protocol& protocol) {
  GroupSpec out;
  out.name = group.name;
  out.protocol = group.protocol;
  out.servers = group.plan.servers;
  out.clients = group.plan.clients;
  out.quorum = protocol.quorum(group.plan);
  out.tolerated_byzantine = protocol.tolerated_byzantine(group.plan);
  out.mortal_clients = clients_can_die(protocol, group.plan) ? group.plan.clients : 0;
  out.of_groups = group.of_groups;
  out.hosts = group.hosts;
  out.leader = additions_to(protocol, group.plan).leader.value_or(protocol.leader);
  out.blocked = protocol.blocked;
  out.awaits_recovery = protocol.recovered != nullptr;
  out.can_progress = progress_test(protocol, group.plan);
  out.build = [build = protocol.build, plan = group.plan, configs = group.server_configs,
               slips = slips_of(group, protocol)] {
    std::vector<std::unique_ptr<NodeTable>> tables =
        build_with_server_configs(build, plan, configs);
    for (const auto& table : tables) table->plant(slips);
    return tables;
  };
  out.naming = naming_of(protocol, group.plan);
  out.subject = protocol.subject();
  out.registration = protocol.registration;
  out.registration.refuses_misuse =
      out.registration.is_reviewed && !group.plan.rules().has(quirk::checks_on_request);
  if (out.registration.refuses_misuse && out.registration.has_own_clients() && out.clients > 0) {
    out.properties.emplace_back(
        [servers = out.servers] { return detail::well_formed_history(servers); });
  }
  if (protocol.runs_programs) {
    ClusterPlan cold = group.plan;
    cold.cold_start = true;
    out.build_cold = [build = protocol.build, cold, configs = group.server_configs] {
      return build_with_server_configs(build, cold, configs);
    };
  }
  const auto plan = std::make_shared<const ClusterPlan>(group.plan);
  for (const PropertyEntry& property : PropertyEntries(protocol, group.plan)) {
    // A probe that this configuration rules out is not there, rather than never hit.
    if (property.kind == PropertyKind::sometimes && !property.make(group.plan)) continue;
    for (const std::string& name : group.properties) {
      if (name != property.name) continue;
      out.properties.push_back([make = property.make, plan] { return make(*plan); });
    }
  }
  return out;
}

void add_healing_advisers(const Scenario& scenario, const Registry& registry, RunSpec& spec) {
  if (!scenario.liveness.on || scenario.rules().has(quirk::healing_ignores_requested_members))
    return;
  for (size_t i = 0; i < scenario.groups.size(); ++i) {
    const ScenarioGroup& group = scenario.groups[i];
    for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
      if (!entry.advises_healing || is_listed(entry.name, group.properties)) continue;
      if (!selects_liveness_property(scenario, registry)) return;
      spec.groups[i].properties.emplace_back([make = entry.make, plan = group.plan] {
        return std::make_unique<HealingAdviser>(make(plan));
      });
    }
  }
}

// Takes the place of the properties in a run that has none, so that the run does not pass.
class NothingToCheck final : public PropertyOf<NothingToCheck> {
 public:
  explicit NothingToCheck(std::string reason) : reason_(std::move(reason)) {}
  std::string_view name() const override { return "nothing_to_check"; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent&, Report&) override {}
  bool encode(Encoder&) const override { return true; }
  void finish(Report& report) override { report.undecided(name(), reason_); }

 private:
  std::string reason_;
};

// The world checks a story's expectations. They have timeouts, of which this notifies searches.
// A workload needs no progress, so the shrinker may move its faults.
class StoryTimeouts final : public PropertyOf<StoryTimeouts> {
 public:
  explicit StoryTimeouts(bool is_workload) : is_workload_(is_workload) {}
  std::string_view name() const override { return kStoryProperty; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent&, Report&) override {}
  bool asks_for_progress() const override { return !is_workload_; }
  bool measures_time() const override { return true; }

 private:
  bool is_workload_;
};

// Returns null for the default policy.
std::shared_ptr<const detail::RunPolicy> policy_of(const Scenario& scenario,
                                                   const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    SIM_ASSERT(protocol != nullptr);
    if (protocol->run_policy && &group == &scenario.groups.front()) return protocol->run_policy;
    if (!protocol->strict_campaigns.under(scenario.rules())) return nullptr;
  }
  return std::make_shared<detail::RunPolicy>(detail::RunPolicy::Livelocks::given_up);
}

}  // namespace

std::string why_nothing_is_checked(const Scenario& scenario, const Registry& registry,
                                   bool liveness) {
  if (scenario.story && scenario.story->has_checks()) return "";
  bool registered = false;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& property :
         PropertyEntries(*registry.find(group.protocol), group.plan)) {
      if (property.kind == PropertyKind::sometimes) continue;
      if (is_bound(property.name, scenario.nodes)) continue;  // wrong results can keep it
      registered = true;
      const auto& on = group.properties;
      const bool selected = std::find(on.begin(), on.end(), property.name) != on.end();
      if (selected && (liveness || property.kind == PropertyKind::always)) return "";
    }
  }
  if (!registered) return "the protocol " + scenario.protocol + " registers no property";
  return liveness ? "/properties selects no safety or liveness property"
                  : "no safety property is selected, and liveness is not checked";
}

void require_one_group(const Scenario& scenario, const std::string& what) {
  if (scenario.groups.size() == 1) return;
  throw InputError(scenario.source, Problem{"/groups", what + " supports only one group",
                                            "use \"nodes\" instead of \"groups\"", ""});
}

void refuse_story(const Scenario& scenario, const std::string& what) {
  refuse_continuation(scenario, what);
  if (!scenario.story) return;
  throw InputError(scenario.source, Problem{"/events", what + " does not support stories", "",
                                            R"(use `run` or `fuzz`, or "clients" and "faults")"});
}

bool selects_liveness_property(const Scenario& scenario, const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& entry : PropertyEntries(*registry.find(group.protocol), group.plan)) {
      if (entry.kind == PropertyKind::eventually && is_listed(entry.name, group.properties))
        return true;
    }
  }
  return false;
}

RunSpec make_run_spec(const Scenario& scenario, const Registry& registry) {
  RunSpec out;
  out.scenario = scenario.name;
  out.policy = policy_of(scenario, registry);
  out.groups.clear();
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol* protocol = registry.find(group.protocol);
    SIM_ASSERT(protocol != nullptr);
    out.groups.push_back(spec_of(group, *protocol));
  }
  add_healing_advisers(scenario, registry, out);
  declare_trusting_properties(scenario, registry, out);
  if (const std::string reason = why_nothing_is_checked(scenario, registry, scenario.liveness.on);
      !reason.empty()) {
    out.group().properties.push_back([reason] { return std::make_unique<NothingToCheck>(reason); });
  }
  out.network = scenario.network;
  out.disk = scenario.disk;
  out.machines = scenario.machines;
  out.clocks = scenario.clocks;
  out.faults = scenario.faults;
  out.story = scenario.story;
  if (out.story) {
    if (out.story->first_added) out.groups.back().naming.words = {out.story, &out.story->words};
    out.group().properties.push_back([is_workload = out.story->is_workload] {
      return std::make_unique<StoryTimeouts>(is_workload);
    });
  }
  out.swarm = scenario.swarm;
  out.buggify = scenario.buggify;
  out.duration = scenario.duration;
  out.liveness = scenario.liveness;
  if (const Value* shutdowns = scenario.tree.find("shutdowns")) out.shutdowns = shutdowns->flag;
  out.long_settings = scenario.long_settings;
  out.limits = scenario.limits;
  if (out.limits.handler_time.ns == 0)
    out.limits.handler_time = default_handler_time(scenario, registry);
  out.expected_violation = scenario.expect.violates;
  out.max_down = with_declared_recovery(scenario, registry);
  out.stored_rules = scenario.rules();
  if (!scenario.overrides.empty()) {
    out.overrides = std::make_shared<const Overrides>(scenario.overrides);
  }
  return out;
}

PreparedRun prepare_run(const Scenario& scenario, const Registry& registry, uint64_t seed) {
  std::optional<Scenario> drawn = draw_ranges(scenario, registry, seed);
  if (auto story = draw_story(drawn ? *drawn : scenario, registry, seed)) drawn = std::move(story);
  PreparedRun out{drawn ? std::move(*drawn) : Scenario(scenario), {}};
  out.scenario.seed = seed;
  decide_disturbance(out.scenario, scenario, registry);
  out.scenario.requested = scenario.requested;
  out.scenario.has_chosen_faults = scenario.has_chosen_faults;
  prepare_groups(out.scenario, registry);
  add_continuation(out.scenario, registry);
  out.spec = make_run_spec(out.scenario, registry);
  return out;
}

}  // namespace ordain
