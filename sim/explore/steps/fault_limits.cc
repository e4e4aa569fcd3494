#include "sim/explore/steps/fault_limits.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace ordain::stepwise {

FaultLimits::FaultLimits(MaxDown max_down, const SteppedCluster& cluster)
    : max_down_(std::move(max_down)),
      cluster_(cluster),
      most_(cluster.groups().size()),
      may_crash_(cluster.size()) {}

void FaultLimits::begin_replay() {
  latest_fault_ = latest_action_ = 0;
  latest_change_.reset();
  clocks_changed_ = false;
  recovered_at_.assign(cluster_.size(), Time{});
  reported_.clear();
}

void FaultLimits::continue_from(const FaultLimits& larger, const std::vector<NodeId>& old_ids) {
  fixed_ = true;
  clock_error_ = larger.clock_error_;
  overlaps_ = larger.overlaps_;
  before_crash_ = larger.before_crash_;
  before_restart_ = larger.before_restart_;
  const Groups& old_groups = larger.cluster_.groups();
  const uint16_t first = old_groups.of(old_ids.front());  // groups before it have gone
  std::copy_n(larger.most_.begin() + first, most_.size(), most_.begin());
  for (size_t i = 0; i < old_ids.size(); ++i) may_crash_[i] = larger.may_crash_[old_ids[i].value];
  // The first server may have a role.
  may_crash_[0] = may_crash_[0] && larger.may_crash_[old_groups[first].first];
  for (uint32_t* most : {&most_[0].down, &most_[0].unavailable}) {
    const bool minority = 2 * *most < old_groups[first].servers;
    if (minority) *most = std::min(*most, (cluster_.groups()[0].servers - 1) / 2);
  }
}

const FactType* FaultLimits::recovery_fact(NodeId node) const {
  const uint16_t group = cluster_.groups().of(node);
  return group < max_down_.recovering_until.size() ? max_down_.recovering_until[group] : nullptr;
}

std::optional<Time> FaultLimits::start_of_wait(const Step& step) const {
  if (step.kind == Step::Kind::restart) return cluster_.node(step.node).stopped;
  return step.kind == Step::Kind::crash ? latest_change_ : std::nullopt;
}

Time FaultLimits::earliest(const Step& step) const {
  const std::optional<Time> start = start_of_wait(step);
  if (!fixed_ || !start) return {};
  return *start + (step.kind == Step::Kind::crash ? before_crash_ : before_restart_);
}

bool FaultLimits::admit(Step& fault, Time at) {
  if (fault.id < latest_fault_) return false;
  if (fault.kind == Step::Kind::crash && !admit_crash(fault, at)) return false;
  latest_fault_ = fault.id;
  if (const std::optional<Time> start = start_of_wait(fault); start && !fixed_) {
    Duration& shortest = fault.kind == Step::Kind::crash ? before_crash_ : before_restart_;
    shortest = std::min(shortest, at - *start);
  }
  if (fault.kind == Step::Kind::crash || fault.kind == Step::Kind::restart) latest_change_ = at;
  clocks_changed_ = clocks_changed_ || fault.kind == Step::Kind::clock;
  if (fault.kind != Step::Kind::restart) return true;
  reported_.clear();
  for (const NodeId node : cluster_.groups().whole_hosts({fault.node})) {
    recovered_at_[node.value] =
        recovery_fact(node) != nullptr ? Time::max() : at + max_down_.recovering_for;
  }
  return true;
}

bool FaultLimits::admit_action(const Step& action) {
  if (action.id <= latest_action_) return false;
  for (NodeId node(0); node.value < cluster_.size(); ++node.value) {
    const uint32_t other = cluster_.node(node).action;
    if (other == 0) continue;
    if (node == action.node || (fixed_ && !overlaps_.contains({other, action.id}))) return false;
    overlaps_.emplace(other, action.id);
  }
  latest_action_ = action.id;
  return true;
}

bool FaultLimits::admit_crash(Step& crash, Time at) {
  const Groups& groups = cluster_.groups();
  const std::vector<NodeId> targets = groups.whole_hosts({crash.node});
  std::vector<Stopped> stopped(groups.size());
  for (const NodeId server : groups.servers()) {
    const SteppedCluster::Node& node = cluster_.node(server);
    const bool down = !node.up || std::count(targets.begin(), targets.end(), server) > 0;
    const bool recovering =
        recovered_at_[server.value] > at || (node.damaged && recovery_fact(server) == nullptr);
    stopped[groups.of(server)].down += down ? 1 : 0;
    stopped[groups.of(server)].unavailable += down || recovering ? 1 : 0;
  }
  const bool triggered = std::count(reported_.begin(), reported_.end(), crash.awaits) > 0;
  if (!fixed_) {
    may_crash_[crash.node.value] = true;
    if (!triggered) crash.awaits = nullptr;
  }
  bool within = may_crash_[crash.node.value] && (crash.awaits == nullptr || triggered);
  for (size_t g = 0; g < most_.size(); ++g) {
    const Stopped both{std::max(most_[g].down, stopped[g].down),
                       std::max(most_[g].unavailable, stopped[g].unavailable)};
    if (!fixed_) most_[g] = both;
    within = within && both.down == most_[g].down && both.unavailable == most_[g].unavailable;
  }
  return within;
}

bool FaultLimits::admit_clocks(Time at) {
  for (NodeId node(0); clocks_changed_ && node.value < cluster_.size(); ++node.value) {
    const Duration error{std::abs(
        (cluster_.node(node).clock.read(at) - cluster_.faultless_clock(node).read(at)).ns)};
    if (!fixed_) clock_error_ = std::max(clock_error_, error);
    if (error > clock_error_) return false;
  }
  return true;
}

void FaultLimits::see(const FactEvent& event) {
  const FactType* type = event.fact.type;
  if (std::find(reported_.begin(), reported_.end(), type) == reported_.end()) {
    reported_.push_back(type);
  }
  Time& recovered = recovered_at_[event.speaker.value];
  if (recovered == Time::max() && type->tag == recovery_fact(event.speaker)->tag) {
    recovered = event.time + max_down_.recovering_for;
  }
}

// A server without a disk recovers from its peers. If no fact marks the end of that, the scenario
// may have relied on the time between crashes, which proves nothing once messages are withheld.
bool FaultLimits::is_recovery_known(const StepList& steps) const {
  std::vector<std::set<NodeId>> forgetful(most_.size());
  for (const Step& step : steps) {
    if (step.kind != Step::Kind::crash || step.awaits != nullptr) continue;
    if (cluster_.node(step.node).barrier || recovery_fact(step.node) != nullptr) continue;
    if (!cluster_.groups().is_server(step.node)) continue;
    const uint16_t group = cluster_.groups().of(step.node);
    forgetful[group].insert(step.node);
    if (forgetful[group].size() > most_[group].down) return false;
  }
  return true;
}

}  // namespace ordain::stepwise
