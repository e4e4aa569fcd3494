// Carries out what the hosts of programs ask for: exits, stalls, crash points and guests.
#include "sim/base/quirks/runner.h"
#include "sim/core/frame.h"
#include "sim/core/guest.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/maintenance.h"
#include "sim/world/killed_node.h"
#include "sim/world/world.h"

namespace ordain {

bool World::take_host_order(NodeId node, const Payload& order) {
  if (order.is<CrashPoint>()) {
    reach_crash_point(node, order.as<CrashPoint>());
  } else if (order.is<ThreadStall>()) {
    record_stall(node, order.as<ThreadStall>());
  } else if (order.is<ThreadSwitch>()) {
    active_.note_switch(node);
  } else if (order.is<ProgramExit>()) {
    // The node stops in an event of its own, after the other effects of its handler.
    Pending& exit = env_.queue[schedule_restart(node, {})];
    exit.flags = kProgramExit;
    exit.payload = order;
  } else if (order.is<GuestOrder>()) {
    notify(order.as<GuestOrder>().to, order);
  } else if (order.is<GuestReport>()) {
    notify(order.as<GuestReport>().to, order);
  } else if (order.is<MaintenanceOrder>()) {
    queue_order(order);
  } else {
    if (order.is<DiskEffect>() && !order.as<DiskEffect>().is_damage && !has_healed())
      active_.note_failed_call(env_, node);
    return programs_.take_report(env_, node, order);
  }
  return true;
}

// On a local network, the sender notices that nothing answers its ARP requests. A router may drop
// the packets silently instead, so the seed chooses one of the two for each machine.
void World::answer_without_power(const Pending& message) {
  constexpr uint64_t kNoMessage = ~uint64_t{0};
  if (env_.rules.has(quirk::no_unreachable_hosts) || !message.payload.is<cluster::Frame>()) return;
  const NodeId node = message.node;
  const Packet& syn = message.payload.as<cluster::Frame>().packet;
  if (syn.kind != PacketKind::syn || has_power(population_.status(node), disks_.of(node))) return;
  if (env_.choices.bits(Stream::link, node.value, node.value, kNoMessage) % 2 == 0) return;
  Packet answer = refusal_of(syn).value();
  answer.kind = PacketKind::host_unreachable;
  Effect effect;
  effect.channel = message.channel;
  effect.to = message.from;
  effect.payload = Payload::make(cluster::Frame::of(answer));
  send_unusual(node, effect);
}

void World::finish_exit(uint32_t slot) {
  const NodeId node = env_.queue[slot].node;
  const ProgramExit exit = env_.queue[slot].payload.as<ProgramExit>();
  const bool current = env_.queue[slot].incarnation == population_.status(node).incarnation;
  env_.queue.release(slot);
  programs_.note_exit(node, exit);
  if (!current) return;
  const uint64_t event = env_.trace.count();
  kill(node);
  if (env_.trace.recording()) {
    FaultNote cause;
    cause.is_exit = true;
    env_.trace.annotate(event, std::make_shared<const FaultNote>(std::move(cause)));
  }
  if (exit.restarts) schedule_restart(node, exit.delay);
}

void World::request_stalls(StrikeId id, const faults::Stall& stall) {
  StallRequest request{0, stall.site, stall.nth, faults_.rule(id).for_low,
                       faults_.rule(id).for_high};
  if (stall.site.empty()) {
    request.seed = choose_between(FaultAspect::amount, 1, UINT32_MAX, id, env_.choices);
    // An operation passes through several servers, and must still complete.
    request.nth = 1 + static_cast<uint32_t>(stall.target.nodes.size() / 2);
  } else {
    request.shortest = request.longest = faults_.lasts(id, env_.choices);
  }
  for (const NodeId node : stall.target.nodes) {
    if (hosts_program(node) && groups().is_server(node))
      programs_.request_stall(node, id, request, now());
  }
}

void World::record_stall(NodeId node, const ThreadStall& stall) {
  const StrikeId id = programs_.note_stall(node, stall);
  const Action action = faults::Stall{{TargetKind::nodes, {node}}, stall.site, stall.nth};
  active_.add({now(), id, {node}, stall.length, faults_.rule(id).name, action, {}});
  env_.count_fault(action.text().name);
  env_.trace.plain(now(), EventKind::stall, 0, node, stall.length.ns, stall.thread);
  if (!env_.trace.recording()) return;
  FaultNote cause;
  cause.strike = id.packed();
  cause.name = faults_.rule(id).name;
  cause.call = stall.place;
  env_.trace.annotate(env_.trace.count() - 1, std::make_shared<const FaultNote>(std::move(cause)));
}

}  // namespace ordain
