// What a machine does for its nodes: their work and reading, which take time and end in a timer.
#include "sim/core/disk_misuse.h"
#include "sim/core/job_result.h"
#include "sim/world/lies.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {

// What is said of one node on a machine is said of the machine.
void World::connect_machines(MachinesConfig machines) {
  bool narrow = machines.all.narrow();
  for (MachineSetting& setting : machines.nodes) {
    setting.node = groups().first_on_host(setting.node);
    narrow = narrow || setting.config.narrow();
  }
  timers_ = detail::Timers(machines, size());
  if (!narrow) return;
  Ports ports;
  for (uint32_t i = 0; i < population_.size(); ++i) {
    const NodeId machine = groups().first_on_host(NodeId(i));
    const MachineConfig& config = machines.of(machine);
    ports.connect(NodeId(i), machine, config.uplink, config.downlink);
    population_.status(NodeId(i)).slow = config.downlink != 0;
  }
  transport_.network().set_ports(std::move(ports));
}

// Returns the part of its speed that faults leave to the node's machine.
Ratio World::pace(NodeId node) const {
  const NodeId machine = groups().first_on_host(node);
  return is_paused(machine) ? Ratio{} : slow_nodes_.speed(machine);
}

void World::read(NodeId node, const Effect& effect) {
  NodeDisk* unit = disks_.of(node);
  if (unit == nullptr) refuse_missing_disk();
  unit->read(env_, effect, timers_);
}

void World::output(NodeId node, const Effect& effect) {
  if (effect.payload.is<LogLine>()) {
    const Remark remark = effect.payload.as<LogLine>().remark;
    if (remark == Remark::buggify) env_.count_fault("buggify");
    if (remark == Remark::data_loss) programs_.note_data_loss(now());
    return env_.trace.message(now(), EventKind::log, 0, effect.channel, node, kNoNode, 0, 0,
                              effect.payload);
  }
  if (effect.payload.is<Deviation>())
    return record_deviation(env_, active_, node, effect.to, effect.channel,
                            effect.payload.as<Deviation>(), 0);
  if (take_host_order(node, effect.payload)) return;
  if (effect.payload.is<ActionResult>()) {
    if (observer_) observer().on_result(*this, node, effect.payload.as<ActionResult>());
    return;
  }
  const Output& made = effect.payload.as<Output>();
  if (!JobResultName::parse(made.name))
    env_.trace.message(now(), EventKind::output, 0, effect.channel, node, kNoNode, 0, 0,
                       effect.payload);
  outputs_.insert_or_assign(made.name, made.contents);
}

}  // namespace ordain
