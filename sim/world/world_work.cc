// What a machine does for its nodes: their work and reading, which take time and end in a timer.
#include "sim/core/deviation.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/file_report.h"
#include "sim/core/guest.h"
#include "sim/core/job_result.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/maintenance.h"
#include "sim/story/story_director.h"
#include "sim/world/world.h"

namespace ordain {

// What is said of one node on a machine is said of the machine.
void World::connect_machines() {
  bool narrow = machines_.all.narrow();
  for (MachineSetting& setting : machines_.nodes) {
    setting.node = groups_->first_on_host(setting.node);
    narrow = narrow || setting.config.narrow();
  }
  if (!narrow) return;
  Ports ports;
  for (uint32_t i = 0; i < population_.size(); ++i) {
    const NodeId machine = groups_->first_on_host(NodeId(i));
    const MachineConfig& config = machines_.of(machine);
    ports.connect(NodeId(i), machine, config.uplink, config.downlink);
    population_.status(NodeId(i)).slow = config.downlink != 0;
  }
  network_.set_ports(std::move(ports));
}

// Nodes that stand on one machine share its processors.
Processors& World::processors_of(NodeId node) {
  if (Processors* found = busy_machine(node)) return *found;
  const NodeId machine = groups_->first_on_host(node);
  const Processors idle(machines_.of(machine).processors);
  Processors& added = processors_.emplace(machine.value, idle).first->second;
  change_pace(machine);
  return added;
}

// Null: nothing was ever worked on there.
Processors* World::busy_machine(NodeId node) {
  if (processors_.empty()) return nullptr;
  const auto found = processors_.find(groups_->first_on_host(node).value);
  return found == processors_.end() ? nullptr : &found->second;
}

void World::work(NodeId node, const Effect& effect) {
  const uint32_t place = claim_timer(node, effect, TimerSlot::State::work);
  Processors& processors = processors_of(node);
  arm(node, place, processors.done_at(now_, processors.add(now_, node, place, effect.delay)));
}

void World::give_up_work(NodeId node, uint32_t place) {
  Processors& processors = processors_of(node);
  processors.give_up(now_, node, place);
  follow_plan(processors);
}

// The node has become slower or faster, or stands still, or does so no more.
void World::change_pace(NodeId node) {
  Processors* processors = busy_machine(node);
  if (processors == nullptr) return;
  const NodeId machine = groups_->first_on_host(node);
  const Ratio slowed = is_paused(machine)  ? Ratio{}
                       : slowness_.empty() ? Ratio{1, 1}
                                           : slowness_[machine.value].speed;
  processors->set_speed(now_, machines_.of(machine).speed, slowed);
  follow_plan(*processors);
}

void World::follow_plan(const Processors& processors) {
  for (const Processors::Work& work : processors.work()) {
    arm(work.node, work.number, processors.done_at(now_, work));
  }
}

void World::read(NodeId node, const Effect& effect) {
  DiskUnit* unit = disk_of(node);
  if (unit == nullptr) refuse_missing_disk();
  const auto bytes = static_cast<uint64_t>(effect.delay.ns);
  const uint32_t place = claim_timer(node, effect, TimerSlot::State::armed);
  const Time done = now_ + unit->disk.transfer(now_, bytes, unit->config);
  timers_[node.value][place].drift_ppm = 0;
  arm(node, place, done);
  if (!unit->faulted) return;
  std::erase_if(unit->reads, [&](const DiskUnit::Read& earlier) {
    return earlier.done <= now_ || earlier.place == place;
  });
  unit->reads.push_back({place, done, bytes});
}

void World::output(NodeId node, const Effect& effect) {
  if (effect.payload.is<LogLine>()) {
    const Remark remark = effect.payload.as<LogLine>().remark;
    if (remark == Remark::buggify) ++fault_counts_["buggify"];
    if (remark == Remark::data_loss) last_data_loss_ = now_;
    return trace_.message(now_, EventKind::log, 0, effect.channel, node, kNoNode, 0, 0,
                          effect.payload);
  }
  if (effect.payload.is<Deviation>())
    return record_deviation(node, effect.to, effect.channel, effect.payload.as<Deviation>(), 0);
  if (effect.payload.is<FileReport>()) {
    TraceEvent* event = trace_.latest();
    if (event == nullptr) return;
    if (!event->files) event->files = std::make_shared<std::vector<FileReport>>();
    event->files->emplace_back(effect.payload.as<FileReport>()).node = node;
    return;
  }
  if (effect.payload.is<CrashPoint>())
    return reach_crash_point(node, effect.payload.as<CrashPoint>());
  if (effect.payload.is<ThreadStall>()) return record_stall(node, effect.payload.as<ThreadStall>());
  if (effect.payload.is<ProgramExit>()) return schedule_exit(node, effect.payload);
  if (const Payload& what = effect.payload; what.is<GuestOrder>() || what.is<GuestReport>()) {
    const NodeId to = what.is<GuestOrder>() ? what.as<GuestOrder>().to : what.as<GuestReport>().to;
    trace_.message(now_, EventKind::send, 0, 0, to, to, 0, 0, what);
    ++messages_.sent;
    const uint32_t slot = transmit(to, to, 0, what, 0, {}, kArrived);
    pool_[slot].incarnation = population_.status(to).incarnation;
    return;
  }
  if (effect.payload.is<LoopbackPort>()) {
    for (ProgramMachine& machine : program_machines_)
      machine.loopback_ports.push_back(effect.payload.as<LoopbackPort>());
    return;
  }
  if (effect.payload.is<OperationSucceeded>()) {
    for (ProgramMachine& machine : program_machines_) machine.has_operation_succeeded = true;
    return;
  }
  if (effect.payload.is<DiskEffect>()) {
    const auto& seen = effect.payload.as<DiskEffect>();
    ++(seen.is_damage ? damage_counts_ : fault_counts_)[seen.name];
    if (!seen.is_damage) note_failed_call(node);
    return;
  }
  if (effect.payload.is<PowerLoss>()) {
    const auto& loss = effect.payload.as<PowerLoss>();
    return power_losses_.push_back({loss.file_system, loss.files, node, now_, trace_.count()});
  }
  if (effect.payload.is<MaintenanceOrder>()) return queue_order(effect.payload);
  if (effect.payload.is<ActionResult>()) {
    if (story_) StoryDirector(*this).take_result(node, effect.payload.as<ActionResult>());
    return;
  }
  const Output& made = effect.payload.as<Output>();
  if (!JobResultName::parse(made.name))
    trace_.message(now_, EventKind::output, 0, effect.channel, node, kNoNode, 0, 0, effect.payload);
  outputs_.insert_or_assign(made.name, made.contents);
}

}  // namespace ordain
