#include "tools/live/striker.h"

#include "sim/base/error.h"

namespace ordain::live {
namespace {

constexpr uint32_t kByHand = 0xFFFF'FFFD;  // the rule under which its choices are drawn

}  // namespace

std::vector<TraceEvent> Striker::strike(const FaultRule& fault, Time now) {
  const StrikeId id{kByHand, strikes_++};
  const Action action = world_.drawn(fault.action, id);
  const auto each = [&](void (World::*does)(NodeId)) {
    for (const NodeId node : action.target()->nodes) (world_.*does)(node);
    return std::vector<TraceEvent>{};
  };
  if (action.as<faults::Crash>()) return each(&World::crash);
  if (action.as<faults::Restart>()) return each(&World::restart);
  if (action.as<faults::Pause>()) return each(&World::pause);
  if (action.as<faults::Resume>()) return each(&World::resume);
  if (const auto* partition = action.as<faults::Partition>())
    return {cut(*partition, fault.action.as<faults::Partition>()->shape, id, now)};
  if (!action.as<faults::Heal>()) {
    throw InputError("fault", Problem{"", "this fault cannot be injected manually",
                                      "crash, restart, pause, resume, partition or heal", ""});
  }
  cuts_.clear();
  for (const Cut& cut : world_.network().cuts().in_force()) healed_.insert(cut.id);
  TraceEvent event;
  event.time = now;
  event.kind = EventKind::heal;
  event.a = ~uint64_t{0};
  return {event};
}

TraceEvent Striker::cut(const faults::Partition& drawn, PartitionShape shape, StrikeId id,
                        Time now) {
  const uint64_t number = ~uint64_t{id.strike} - 1;  // none of the world's
  const std::vector<Cut> made = partition_cuts(drawn, world_.view(kAnyGroup), number);
  cuts_.insert(cuts_.end(), made.begin(), made.end());
  TraceEvent event;
  event.time = now;
  event.kind = EventKind::partition;
  event.detail = static_cast<uint8_t>(shape);
  event.a = number;
  event.b = made.empty() || shape == PartitionShape::ring ? 0 : made.front().from.first_word();
  FaultNote note;
  describe_partition(drawn, world_.view(kAnyGroup), note);
  event.note = std::make_shared<const FaultNote>(std::move(note));
  return event;
}

void Striker::heal() {
  cuts_.clear();
  healed_.clear();
}

Network Striker::links() const {
  Network out = world_.network();
  for (const uint64_t id : healed_) out.cuts().remove(id);
  for (const Cut& cut : cuts_) out.cuts().add(cut);
  return out;
}

}  // namespace ordain::live
