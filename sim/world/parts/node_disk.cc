#include "sim/world/parts/node_disk.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/simulator.h"

namespace ordain::detail {

void NodeDisk::configure(Environment& env, const DiskConfig& config) {
  config_ = config;
  config_.stuck = config.stuck && env.groups->is_server(node_);
  is_plain_ = config_.writes_plainly();
  if (config_.stuck || !stuck_in_) return;
  schedule_end(env, env.now(), *stuck_in_);
  stuck_in_.reset();
}

void NodeDisk::schedule_end(Environment& env, Time at, uint32_t incarnation) const {
  Pending& end = env.queue[env.queue.schedule(at, PendingKind::disk_write, node_)];
  end.incarnation = incarnation;
  end.number = batch_.number;
}

bool NodeDisk::begin_write(Environment& env, uint32_t incarnation) {
  const Time now = env.now();
  batch_ = disk.begin_write(node_, config_, env.choices);
  env.trace.plain(now, EventKind::write, 0, node_, batch_.number, batch_.records);
  if (batch_.stalled) report(env, DiskFault::stall, batch_.number);
  batch_.latency += disk.transfer(now, batch_.bytes, config_);
  if (disk.is_interrupted(now) && batch_.latency.ns == 0) batch_.latency.ns = 1;
  const Duration takes = batch_.lied ? Duration{} : batch_.latency;
  // A write fails in an event of its own, never among a handler's effects.
  if (takes.ns == 0 && !batch_.failed && !config_.stuck) return true;
  schedule_end(env, now + takes, incarnation);
  return false;
}

uint64_t NodeDisk::complete_write(Environment& env) {
  if (batch_.lied) report(env, DiskFault::lying_fsync, batch_.number);
  if (batch_.latency.ns > 0)
    env.trace.plain(env.now(), EventKind::durable, 0, node_, batch_.number, 0);
  return disk.end_write(env.now(), config_);
}

void NodeDisk::fail_write(Environment& env) const {
  report(env, batch_.full ? DiskFault::full : DiskFault::write_error, batch_.number);
}

void NodeDisk::report(Environment& env, DiskFault fault, uint64_t number) const {
  env.count_fault(enum_name(fault));
  env.trace.plain(env.now(), EventKind::disk_fault, static_cast<uint8_t>(fault), node_, number, 0);
}

void NodeDisk::read(Environment& env, const Effect& effect, Timers& timers) {
  if (timers.set_by_override(env, node_, effect)) return;
  const auto bytes = static_cast<uint64_t>(effect.delay.ns);
  const Time done = env.now() + disk.transfer(env.now(), bytes, config_);
  const uint32_t place = timers.set_exactly(env, node_, effect, done);
  if (!has_had_fault_) return;
  std::erase_if(reads_,
                [&](const Read& one) { return one.done <= env.now() || one.place == place; });
  reads_.push_back({place, done, bytes});
}

void NodeDisk::repair(Environment& env) {
  batch_.failed = false;
  if (has_had_fault_ && !env.rules.has(quirk::delays_outlast_faults)) disk.clear_backlog(env.now());
}

void NodeDisk::hasten_write(Environment& env, uint32_t slot) {
  if (!has_had_fault_ && !batch_.stalled) return;
  const Time now = env.now();
  const Time done = now + config_.latency.longest() + disk.transfer(now, batch_.bytes, config_);
  if (done < env.queue[slot].time) env.queue.requeue(slot, done);
}

void NodeDisk::hasten_reads(Environment& env, Timers& timers) {
  const std::vector<TimerSlot>& own = timers.of(node_).slots();
  for (const Read& one : std::exchange(reads_, {})) {
    const bool waits = one.place < own.size() && own[one.place].armed() &&
                       own[one.place].deadline == one.done && one.done > env.now();
    if (!waits) continue;
    const Time done = env.now() + disk.transfer(env.now(), one.bytes, config_);
    timers.move(env, node_, one.place, std::min(done, one.done));
  }
}

}  // namespace ordain::detail
