#include "sim/explore/steps/timetable.h"

#include "sim/scenario/scenario.h"

namespace ordain::stepwise {
namespace {

Site link_site(const Timetable::MessageName& message, LinkAspect aspect) {
  return {Stream::link, static_cast<uint8_t>(aspect), message.from.value, message.to.value,
          message.number};
}

}  // namespace

// The links of a run that heals keep their random delays, so even no delay needs an override.
void Timetable::arrives(const MessageName& message, bool copy, Duration late) {
  if (copy) overrides[link_site(message, LinkAspect::duplicate)] = 1;
  if (late.ns == 0 && !heals_) return;
  overrides[link_site(message, copy ? LinkAspect::duplicate_delay : LinkAspect::delay)] =
      static_cast<uint64_t>(late.ns);
}

void Timetable::is_lost(const MessageName& message) {
  overrides[link_site(message, LinkAspect::drop)] = 1;
}

bool Timetable::has_lost(const MessageName& message) const {
  return overrides.contains(link_site(message, LinkAspect::drop));
}

// Healing brings such a message forward.
void Timetable::stays_in_flight(const MessageName& message) {
  arrives(message, false, kMaxDuration);
}

void Timetable::fires(NodeId node, ClockAspect aspect, uint64_t nth, Duration late) {
  const Site site{Stream::clock, static_cast<uint8_t>(aspect), node.value, 0, nth};
  if (late.ns > 0) overrides[site] = static_cast<uint64_t>(late.ns);
}

void Timetable::does_not_fire(NodeId node, ClockAspect aspect, uint64_t nth, Duration overdue) {
  if (overdue.ns >= 0) fires(node, aspect, nth, beyond(overdue));
}

void Timetable::becomes_durable(NodeId node, uint64_t nth, Duration latency) {
  overrides[{Stream::disk, static_cast<uint8_t>(DiskAspect::latency), node.value, 0, nth}] =
      static_cast<uint64_t>(latency.ns);
}

void Timetable::stays_unsynced(NodeId node, uint64_t nth, Duration waited) {
  becomes_durable(node, nth, beyond(waited));
}

Duration Timetable::beyond(Duration waited) const {
  return heals_ ? waited + milliseconds(1) : kMaxDuration;
}

// The disk of the timed run has no faults, so only the choices that it draws need the value 0.
void Timetable::chooses(const Site& site, uint64_t value) {
  if (site.stream == Stream::link) return;  // the message's arrival gets the override
  if ((is_buggify(site) || is_byzantine(site)) && value == 0) return;
  const auto aspect = static_cast<DiskAspect>(site.aspect);
  const bool drawn = site.stream == Stream::node || aspect == DiskAspect::lost;
  if (drawn || (value != 0 && aspect != DiskAspect::latency)) overrides[site] = value;
}

void Timetable::injects(const Step& fault, Time at) {
  const Target target{TargetKind::nodes, {fault.node}};
  const auto amount = static_cast<int64_t>(fault.key);
  FaultRule& rule = faults.emplace_back();
  rule.trigger.at = at;
  if (fault.kind == Step::Kind::crash) rule.action = faults::Crash{target};
  if (fault.kind == Step::Kind::restart) rule.action = faults::Restart{target};
  if (fault.kind == Step::Kind::wipe) rule.action = faults::Wipe{target};
  if (fault.kind == Step::Kind::clock) {
    rule.action = faults::Clock{target, fault.change, amount, amount};
  }
}

void Timetable::is_unsent_to(NodeId receiver) {
  faults::Crash crash = *faults.back().action.as<faults::Crash>();
  if (!crash.unsent_to) crash.unsent_to = Target{TargetKind::nodes, {}};
  crash.unsent_to->nodes.push_back(receiver);
  faults.back().action = std::move(crash);
}

}  // namespace ordain::stepwise
