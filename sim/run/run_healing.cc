#include <algorithm>

#include "sim/check/healing_adviser.h"
#include "sim/check/idle_invariant.h"
#include "sim/fault/targets.h"
#include "sim/run/healer.h"
#include "sim/world/byzantine_faults.h"

namespace ordain::detail {
namespace {

// The rule number under which the liveness core is drawn.
constexpr uint32_t kCoreChoice = 0xFFFF'FFFE;

std::string too_few_are_healthy(const World& world, uint16_t number) {
  const std::string& group = world.groups()[number].name;
  const uint32_t tolerated = world.groups()[number].tolerated_byzantine;
  if (const uint32_t faulty = ByzantineFaults::count(world, number); faulty > tolerated) {
    return "liveness was not checked: the number of Byzantine servers, " + std::to_string(faulty) +
           ", exceeds the protocol's tolerance of " + std::to_string(tolerated);
  }
  return "liveness was not checked: the healthy servers" + (group.empty() ? "" : " of " + group) +
         " cannot make progress; limit crashes with /max_down, or disk faults with /disk/budget";
}

// Idle invariants apply only if healing keeps every server. If they are the only goals, stopping a
// server would leave nothing to check.
bool checks_only_idleness(const GroupMonitor& monitor) {
  bool out = false;
  for (const auto& property : monitor.properties()) {
    if (!is_liveness_property(*property)) continue;
    if (dynamic_cast<const IdleInvariant*>(property.get()) == nullptr) return false;
    out = true;
  }
  return out;
}

class CoreChooser {
 public:
  CoreChooser(World& world, const Monitor& monitor, const std::vector<Healer::Needs>& needs)
      : world_(world), choices_(world.choices()), monitor_(monitor), needs_(needs) {}

  std::vector<std::vector<NodeId>> choose_cores();  // by group
  bool can_progress(uint16_t group, const std::vector<NodeId>& nodes) const;
  bool lacks_sound_quorum(uint16_t group) const;

 private:
  std::vector<NodeId> sound_servers(uint16_t group) const;
  std::vector<NodeId> choose_core(uint16_t group);
  void widen_to_max_down(uint16_t group, std::vector<NodeId>& core) const;

  const World& world_;
  Choices& choices_;
  const Monitor& monitor_;
  const std::vector<Healer::Needs>& needs_;
};

// Applies the protocol's declared test to the healthy servers among `nodes`.
bool CoreChooser::can_progress(uint16_t group, const std::vector<NodeId>& nodes) const {
  const Healer::Needs& declared = needs_[group];
  if (!declared.can_progress) return true;
  const Group& members = world_.groups()[group];
  const auto is_healthy = [&](NodeId number) {
    if (number.value >= members.servers) return false;
    if (number.value < members.parties) return true;
    const NodeId node = members.outside(number);
    return declared.awaits_recovery ? !world_.is_unavailable(node) : !world_.is_damaged(node);
  };
  std::vector<NodeId> healthy;
  std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(healthy), is_healthy);
  return declared.can_progress(healthy);
}

// Returns the honest servers with undamaged disks, in the group's numbers.
std::vector<NodeId> CoreChooser::sound_servers(uint16_t group) const {
  const Group& members = world_.groups()[group];
  std::vector<NodeId> sound;
  for (NodeId number(0); number.value < members.servers; ++number.value) {
    const bool party = number.value < members.parties;
    const NodeId node = members.outside(number);
    if (party || !(world_.is_damaged(node) || world_.is_faulty(node))) sound.push_back(number);
  }
  return sound;
}

// Returns whether damaged disks have left the group too few servers. It may recover all the same.
bool CoreChooser::lacks_sound_quorum(uint16_t group) const {
  const std::vector<NodeId> sound = sound_servers(group);
  const Group& members = world_.groups()[group];
  const uint32_t excused =
      std::min(ByzantineFaults::count(world_, group), members.tolerated_byzantine);
  if (sound.size() + excused == members.servers) return false;
  return sound.size() < needs_[group].quorum || !monitor_.core_suffices(group, sound);
}

// A random set of a group's servers that holds a quorum, among those whose disks kept what they
// promised, in the group's numbers. One that the properties know not to suffice is drawn again;
// after a few draws everybody sound is in, and where that does not suffice either but all servers
// do, they all are: a damaged one may have been told by the others what it had lost. Servers that
// are groups have a core each, and so all go on.
std::vector<NodeId> CoreChooser::choose_core(uint16_t group) {
  constexpr uint32_t kDraws = 20;
  const Group& members = world_.groups()[group];
  const std::vector<NodeId> sound = sound_servers(group);
  std::vector<NodeId> all;
  for (uint32_t i = 0; i < members.servers; ++i) all.push_back(NodeId(i));
  const auto most = static_cast<int64_t>(sound.size());
  const bool has_faulty =
      std::erase_if(all, [&](NodeId number) {
        return number.value >= members.parties && world_.is_faulty(members.outside(number));
      }) > 0;
  const bool keeps_all = !needs_[group].shutdowns || members.parties > 0 || has_faulty ||
                         checks_only_idleness(monitor_.of(group));
  const int64_t least = keeps_all ? most : std::min<int64_t>(needs_[group].quorum, most);
  const auto suffices = [&](const std::vector<NodeId>& servers) {
    return monitor_.core_suffices(group, servers) && can_progress(group, servers);
  };
  std::optional<std::vector<NodeId>> found;
  for (uint32_t draw = group * kDraws; draw < (group + 1) * kDraws; ++draw) {
    const StrikeId id{kCoreChoice, draw};
    // The benign choice 0 leaves everybody in.
    const int64_t left_out = choose_between(FaultAspect::amount, 0, most - least, id, choices_);
    std::vector<NodeId> drawn =
        choose_some(sound, static_cast<size_t>(most - left_out), FaultAspect::target, id, choices_);
    if (!suffices(drawn)) continue;
    found = std::move(drawn);
    break;
  }
  if (!found && !suffices(sound) && suffices(all)) found = all;
  std::vector<NodeId> core = found.value_or(sound);
  widen_to_max_down(group, core);
  std::vector<NodeId> healthy = sound;
  std::erase_if(healthy, [&](NodeId id) { return std::count(core.begin(), core.end(), id) == 0; });
  // Living clients are in it, and a node behind them, such as an operator, if a property needs it.
  const uint32_t clients = needs_[group].clients;
  const uint32_t nodes = std::min(members.size, world_.size() - members.first);
  const bool all_stay = clients == 0 || !members.naming.services.empty();
  const uint32_t end = all_stay ? members.parties + nodes : members.servers + clients;
  for (NodeId node(members.servers); node.value < end; ++node.value) {
    if (!world_.is_dead(members.outside(node))) core.push_back(node);
  }
  for (NodeId node(end); node.value < members.parties + nodes; ++node.value) {
    if (monitor_.of(group).needs_after_healing(node, healthy)) core.push_back(node);
  }
  return core;
}

// Healing stops the servers outside the core. Adds to the core those that max_down has no room to
// stop, beside the servers that are down or recovering. Damaged servers get the room first.
void CoreChooser::widen_to_max_down(uint16_t group, std::vector<NodeId>& core) const {
  const Group& members = world_.groups()[group];
  uint32_t room = world_.room_to_stop(group);
  if (room == MaxDown::kUnlimited) return;
  for (const bool damaged : {true, false}) {
    for (NodeId number(members.parties); number.value < members.servers; ++number.value) {
      const NodeId node = members.outside(number);
      const auto place = std::lower_bound(core.begin(), core.end(), number);
      const bool inside = place != core.end() && *place == number;
      if (inside || world_.is_damaged(node) != damaged || world_.is_unavailable(node)) continue;
      if (room > 0) {
        --room;
      } else {
        core.insert(place, number);
      }
    }
  }
}

// The machines of a group's core stay, and so does who else stands there, if its disk is sound.
std::vector<std::vector<NodeId>> CoreChooser::choose_cores() {
  const Groups& groups = world_.groups();
  std::vector<std::vector<NodeId>> cores;
  std::vector<NodeId> chosen;
  for (uint16_t group = 0; group < groups.size(); ++group) {
    cores.push_back(choose_core(group));
    for (const NodeId node : cores.back()) chosen.push_back(groups[group].outside(node));
  }
  if (groups.hosts().empty()) return cores;
  for (const NodeId node : groups.whole_hosts(std::move(chosen))) {
    const uint16_t group = groups.of(node);
    const NodeId number = groups[group].inside(node);
    std::vector<NodeId>& core = cores[group];
    const auto place = std::lower_bound(core.begin(), core.end(), number);
    const bool missing = place == core.end() || *place != number;
    if (missing && !world_.is_damaged(node) && !world_.is_faulty(node)) core.insert(place, number);
  }
  return cores;
}

}  // namespace

Healer::Healer(const RunSpec& spec, bool needs_sound_quorum)
    : needs_sound_quorum_(needs_sound_quorum) {
  for (const GroupSpec& group : spec.groups) {
    needs_.push_back(
        {group.clients, group.quorum, group.awaits_recovery, group.can_progress, spec.shutdowns});
  }
}

Healer::Outcome Healer::choose(World& world, Monitor& monitor) const {
  world.choices().set_strategy(nullptr);  // progress is required only under a fair schedule
  world.choices().end_buggify();
  CoreChooser chooser(world, monitor, needs_);
  const std::vector<std::vector<NodeId>> cores = chooser.choose_cores();
  Outcome out;
  for (uint16_t g = 0; g < cores.size(); ++g) {
    const Group& group = world.groups()[g];
    for (const NodeId node : cores[g])
      if (node.value >= group.parties) out.core.push_back(group.outside(node));
    const bool is_outnumbered = ByzantineFaults::count(world, g) > group.tolerated_byzantine;
    const bool lacks_quorum = needs_sound_quorum_ && chooser.lacks_sound_quorum(g);
    if (lacks_quorum || is_outnumbered) out.damaged_quorum = too_few_are_healthy(world, g);
    monitor.heal(g, cores[g]);
    if ((lacks_quorum && is_outnumbered) || !chooser.can_progress(g, cores[g]))
      out.no_progress = too_few_are_healthy(world, g);
  }
  return out;
}

}  // namespace ordain::detail
