// Carries out an administrator's orders (sim/fault/maintenance.h).
#include <utility>

#include "sim/base/text.h"
#include "sim/fault/maintenance.h"
#include "sim/world/driver_node.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

void trace_order(detail::Environment& env, const MaintenanceOrder& order) {
  env.trace.message(env.now(), EventKind::maintenance, static_cast<uint8_t>(order.step), 0,
                    order.node, kNoNode, 0, 0, Payload::make(order));
}

std::shared_ptr<const FaultNote> note_of_order(const MaintenanceOrder& order,
                                               const StruckFault& fault) {
  FaultNote cause;
  cause.strike = fault.id.packed();
  cause.name = fault.name;
  if (order.step == MaintenanceStep::kill) {
    cause.caller = order.node;
    cause.call = "after its grace period of " + format_duration(order.grace);
  }
  return std::make_shared<const FaultNote>(std::move(cause));
}

}  // namespace

// An order is an event of its own, because it may run another node's handler. Any other payload is
// a message for the last node: the administrator, or a lab's driver.
void World::queue_order(const Payload& order, Duration delay) {
  Pending& pending = env_.queue[env_.queue.schedule(now() + delay, PendingKind::undo, kNoNode)];
  pending.flags = kMaintenanceOrder;
  pending.payload = order;
  if (!order.is<MaintenanceOrder>()) return;
  pending.incarnation = population_.status(order.as<MaintenanceOrder>().node).incarnation;
}

void World::follow_order(uint32_t slot) {
  constexpr Duration kLeastDowntime = milliseconds(50);
  const Pending due = env_.queue[slot];
  env_.queue.release(slot);
  if (!due.payload.is<MaintenanceOrder>()) return notify(NodeId(size() - 1), due.payload);
  const auto& order = due.payload.as<MaintenanceOrder>();
  const uint64_t event = env_.trace.count();
  switch (order.step) {
    case MaintenanceStep::stop:
      follow_stop_order(due.payload);
      break;
    case MaintenanceStep::kill:
      if (due.incarnation != incarnation(order.node)) return;  // it has stopped in time
      kill(order.node);
      break;
    case MaintenanceStep::start:
      programs_.end_maintenance(order.node, order.strike);
      schedule_restart(order.node, kLeastDowntime);
      return;
    case MaintenanceStep::wipe:  // unlike the fault `wipe`, it does not count as damage
      disks_.of(order.node)->disk.wipe();
      trace_order(env_, order);
      break;
    case MaintenanceStep::install:
      programs_.install(order.node, order.subject);
      [[fallthrough]];
    default:
      trace_order(env_, order);
  }
  if (env_.trace.recording())
    env_.trace.annotate(event, note_of_order(order, active_[order.strike]));
}

void World::follow_stop_order(const Payload& payload) {
  constexpr Duration kStopRetry = milliseconds(100);
  MaintenanceOrder order = payload.as<MaintenanceOrder>();
  const NodeId node = order.node;
  if (!may_stop(node) && !has_healed()) return queue_order(payload, kStopRetry);
  programs_.begin_maintenance(node, order.strike);
  if (!is_up(node)) return queue_order(Payload::make(ProgramStopped{order.strike, node}));
  // Many servers abandon their shutdown at a second signal.
  if (programs_.maintenance(node).size() > 1) return;
  trace_order(env_, order);
  notify(node, Payload::make(StopProgram{}));
  order.step = MaintenanceStep::kill;
  queue_order(Payload::make(order), order.grace);
}

void World::announce_stop(NodeId node) {
  if (driver_node(groups()).valid() && groups().is_server(node)) {
    queue_order(Payload::make(ServerCrashed{node}));
  }
  for (const uint32_t strike : programs_.maintenance(node)) {
    queue_order(Payload::make(ProgramStopped{strike, node}));
  }
}

}  // namespace ordain
