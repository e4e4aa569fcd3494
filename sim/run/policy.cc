#include "sim/run/policy.h"

#include <algorithm>

#include "sim/base/quirks/campaigns.h"
#include "sim/run/program_policy.h"
#include "sim/story/story_progress.h"

namespace ordain::detail {
namespace {

// A lie that fits none of the messages that it selects has tested nothing.
void report_untold_lies(const World& world, Report& report) {
  if (world.story() != nullptr && world.story()->spec->is_workload) return;
  const auto& struck = world.struck();
  for (const StruckFault& lie : struck) {
    const auto tells_it = [&](const StruckFault& other) {
      return other.id.rule == lie.id.rule && other.changed;
    };
    if (!lie.obstacle.empty() && std::none_of(struck.begin(), struck.end(), tells_it))
      return report.undecided("", "the lie changed no message: " + lie.obstacle);
  }
}

std::unique_ptr<RunPolicy> default_policy(const RunSpec& spec) {
  for (const GroupSpec& group : spec.groups) {
    if (group.runs_programs()) return std::make_unique<ProgramPolicy>();
  }
  return std::make_unique<RunPolicy>(RunPolicy::Livelocks::named_at_event_limit);
}

}  // namespace

void RunPolicy::begin(const RunSpec& spec) {
  if (spec.rules().has(quirk::unrecognised_livelocks))
    traits_.livelocks = Livelocks::continue_unnamed;
}

void RunPolicy::last_check(const PolicyContext& run) {
  if (run.swarm.on.empty()) report_untold_lies(run.world, run.monitor.report());
}

OwnedPolicy::OwnedPolicy(const RunSpec& spec)
    : policy_(spec.policy ? spec.policy->clone() : default_policy(spec)) {
  policy_->begin(spec);
}

OwnedPolicy::OwnedPolicy(const OwnedPolicy& other) : policy_(other->clone()) {}
OwnedPolicy::OwnedPolicy(OwnedPolicy&& other) noexcept = default;
OwnedPolicy::~OwnedPolicy() = default;

OwnedPolicy& OwnedPolicy::operator=(OwnedPolicy other) noexcept {
  policy_.swap(other.policy_);
  return *this;
}

}  // namespace ordain::detail
