#include "sim/run/program_policy.h"

#include <algorithm>

#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/check/timed_property.h"
#include "sim/core/shared_boot.h"
#include "sim/run/run_bound.h"

namespace ordain::detail {
namespace {

// A fault without an end of its own counts until healing, and so does a disk that may be full.
bool is_between_faults(const World& world) {
  for (const NodeId server : world.groups().servers()) {
    if (!world.is_up(server) || world.disk_config(server).capacity > 0) return false;
  }
  return std::all_of(world.struck().begin(), world.struck().end(), [&](const StruckFault& fault) {
    return !fault.action.lasts() || (fault.lasts.ns > 0 && fault.time + fault.lasts < world.now());
  });
}

// The boot's seed is inverted, so that its end changes the generator for the block's first seed
// too.
void follow_shared_boot(World& world, uint64_t seed, bool faults_share_seed) {
  for (const FactEvent& event : world.observations().facts) {
    if (event.fact.is<SharedBootEnded>()) world.choices().reseed(seed);
    if (!event.fact.is<SharedBootBegan>()) continue;
    world.choices().reseed(~event.fact.as<SharedBootBegan>().boot_seed(seed));
    if (faults_share_seed) continue;
    world.choices().reseed_stream(Stream::fault, seed);
  }
}

}  // namespace

void ProgramPolicy::begin(const RunSpec& spec) {
  faults_share_boot_seed_ = spec.rules().has(quirk::faults_share_boot_seed);
  traits_.follows_steps = true;
  traits_.awaits_first_response = false;  // programs have properties for this
  traits_.needs_sound_quorum = false;     // theirs is all servers only so that healing stops none
  traits_.grace_follows_timers = false;
  traits_.tries_grace_on_copy = false;
  if (spec.group().subject == TestSubject::cluster &&
      !spec.rules().has(quirk::stuck_clusters_undecided)) {
    traits_.most_grace_periods = 1;
    traits_.response_replaces_operations = true;  // a job has a result instead
  }
}

void ProgramPolicy::on_observations(const PolicyContext& run) {
  follow_shared_boot(run.world, run.result.seed, faults_share_boot_seed_);
  auto& operations = run.world.observations().operations;
  const bool is_calm = !operations.empty() && is_between_faults(run.world);
  for (OpRecord& record : operations) record.is_between_faults = is_calm;
}

bool ProgramPolicy::on_time(const PolicyContext& run) {
  feed_bounds(run.monitor, run.world);
  auto healing = TimedProperty::Healing::as_planned;
  for (uint16_t group = 0; group < run.world.groups().size(); ++group) {
    run.monitor.report().speak_for(run.world.groups(), group);
    for (const auto& property : run.monitor.of(group).properties()) {
      if (property->kind() != PropertyKind::eventually) continue;
      auto* timed = dynamic_cast<TimedProperty*>(property.get());
      if (timed == nullptr) continue;
      timed->on_time(run.world.now(), run.world.trace().count() - 1, run.monitor.report());
      healing = std::max(healing, timed->healing());
    }
  }
  return healing == TimedProperty::Healing::now;
}

}  // namespace ordain::detail
