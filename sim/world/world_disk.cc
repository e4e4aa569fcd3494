// Disks in the world: writes on their way, the effects that wait for them.
#include "sim/world/world.h"

namespace ordain {

const Durable* World::disk_contents(NodeId node) const {
  const NodeDisk* unit = disks_.of(node);
  return unit == nullptr ? nullptr : &unit->disk.contents();
}

DiskConfig World::disk_config(NodeId node) const {
  return active_.disk_config(node, disks_.config());
}

void World::configure_disk(NodeId node, const DiskConfig& config) {
  disks_.of(node)->configure(
      env_, hosts_program(node) ? programs_.take_disk_errors(env_, node, config) : config);
}

// Starts the next disk write with everything queued. While one is under way, further writes gather
// behind it and go together (group commit).
void World::submit_write(NodeId node, NodeDisk& unit) {
  while (!unit.disk.writing() && !unit.disk.idle()) {
    if (unit.begin_write(env_, incarnation(node))) complete_write(node, unit);
  }
}

void World::finish_write(NodeId node, NodeDisk& unit) {
  if (unit.config().stuck) {
    unit.suspend_write(incarnation(node));
    if (hosts_program(node)) programs_.note_stuck_write(env_, node);
    return;
  }
  // Fail-stop: a node that cannot write must not go on as if it had. max_down overrules the fault.
  if (unit.write_fails() && may_stop(node)) {
    unit.fail_write(env_);
    return stop(node);
  }
  complete_write(node, unit);
  submit_write(node, unit);
}

// The write is durable, or said to be: what waited for it is released.
void World::complete_write(NodeId node, NodeDisk& unit) {
  // Releasing records nothing new here: what handlers ask for goes to effects_.
  unit.release_up_to(unit.complete_write(env_),
                     [&](Effect& effect, const EffectList& list) { release(node, effect, list); });
}

}  // namespace ordain
