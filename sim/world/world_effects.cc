// What a handler asked for, carried out in order.
#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/core/causal_step.h"
#include "sim/core/disk_misuse.h"
#include "sim/story/story_director.h"
#include "sim/world/driver_node.h"
#include "sim/world/message_faults.h"
#include "sim/world/stopped_drop.h"
#include "sim/world/unknown_receiver.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

// A wrong write must fail with the same trace whether or not it was written through, so it is tried
// again in the disk's queue. Returns the effects from `failed` on. Operations without effect stand
// for the `written` records before it, of which the last `forced` were unforced ones.
[[gnu::cold, gnu::noinline]] EffectList unwritten(const EffectList& asked, const Effect& failed,
                                                  Barrier& unit, size_t forced, uint64_t written,
                                                  const DiskMisuse& misuse) {
  Effect nothing;
  nothing.kind = EffectKind::truncate_before;
  nothing.name = misuse.area().value_or(0);
  unit.unforced.erase(unit.unforced.begin(),
                      unit.unforced.begin() + static_cast<ptrdiff_t>(forced));
  unit.unforced.insert(unit.unforced.begin(), written, nothing);
  EffectList rest = asked;
  rest.effects.erase(rest.effects.begin(), rest.effects.begin() + (&failed - asked.effects.data()));
  return rest;
}

}  // namespace

[[gnu::always_inline]] inline void World::send(NodeId node, Effect& effect) {
  const NodeId to = effect.to;
  if (to.value >= population_.size()) refuse_receiver(effect);
  ++messages_.sent;
  if (to == node) {  // to oneself: at once, and not over the network
    trace_.message(now_, EventKind::send, 0, effect.channel, node, to, 0, 0, effect.payload);
    const uint8_t awaited =
        story_ && message_faults_ ? MessageFaults(*this).note_send(node, effect, 0) : 0;
    const uint32_t slot =
        transmit(node, to, effect.channel, std::move(effect.payload), 0, Duration{}, awaited);
    if (engine_rules_.has(quirk::own_messages_survive_crashes)) return;
    pool_[slot].flags |= kArrived;  // it waits in the node's memory, so a crash discards it
    pool_[slot].incarnation = population_.status(node).incarnation;
    return;
  }
  uint32_t number = 0;
  Duration delay;
  if (!network_.send_usual(node, to, choices_, number, delay)) return send_unusual(node, effect);
  trace_.message(now_, EventKind::send, 0, effect.channel, node, to, number,
                 static_cast<uint64_t>(delay.ns), effect.payload);
  transmit(node, to, effect.channel, std::move(effect.payload), number, delay);
}

void World::send_unusual(NodeId node, Effect& effect) {
  const NodeId to = effect.to;
  const Fate fate = network_.send(node, to, effect.payload.bytes(), now_, choices_);
  const auto trace = [&](EventKind kind, uint64_t b, const Payload& payload) {
    trace_.message(now_, kind, 0, effect.channel, node, to, fate.number, b, payload);
  };
  trace(EventKind::send, static_cast<uint64_t>(fate.dropped ? 0 : fate.delay.ns), effect.payload);
  uint8_t awaited = 0;
  if (message_faults_) awaited = MessageFaults(*this).note_send(node, effect, fate.number);
  if (fate.dropped) {
    ++messages_.dropped;
    if (fate.cause != DropCause::partition) ++messages_.lost;
    trace_.message(now_, EventKind::drop, static_cast<uint8_t>(fate.cause), effect.channel, to,
                   node, fate.number, 0, effect.payload);
    if (fate.cause == DropCause::partition && faults_.stopped())
      note_stopped_drop(trace_, node, is_up(node));
    return;
  }
  Payload payload = std::move(effect.payload);
  if (fate.corrupted) {
    payload = payload.corrupted(fate.random);
    trace(EventKind::corrupt, 0, payload);
    note("corrupt");
  }
  const auto forward = [&](Duration delay, uint8_t flags) {
    if (fate.held) {
      held_messages_.push_back({node, to, effect.channel, flags, payload, fate.number, delay});
    } else {
      const uint32_t slot = transmit(node, to, effect.channel, payload, fate.number, delay, flags);
      if (message_faults_) MessageFaults(*this).intercept(slot);
    }
  };
  if (fate.held) {
    network_.cuts().note_use(node, to, CutMode::hold);
    trace(EventKind::hold, 0, payload);
  }
  if (fate.duplicated) {
    ++messages_.duplicated;
    trace(EventKind::duplicate, static_cast<uint64_t>(fate.duplicate_delay.ns), payload);
    forward(fate.duplicate_delay, kCopy | awaited);
  }
  forward(fate.delay, awaited);
}

// How long the node's nth timer runs; requires that the choices are watched.
Duration World::overridden_wait(NodeId node, uint64_t nth, Duration after) const {
  const auto told = [&](ClockAspect aspect, Duration otherwise) {
    const Site site{Stream::clock, static_cast<uint8_t>(aspect), node.value, 0, nth};
    const uint64_t ns = choices_.overridden(site, static_cast<uint64_t>(otherwise.ns));
    return Duration{static_cast<int64_t>(std::min(ns, static_cast<uint64_t>(kForever.ns)))};
  };
  if (after.ns < 0) after = Duration{};
  return told(ClockAspect::after, after) + told(ClockAspect::late, Duration{});
}

[[gnu::always_inline]] inline void World::set_timer(NodeId node, const Effect& effect) {
  Duration after = effect.delay;
  int32_t drift_ppm = 0;
  if (!clocks_.empty()) {
    after = clocks_[node.value].to_virtual(after);
    drift_ppm = static_cast<int32_t>(clocks_[node.value].drift_ppm());
  }
  NodeTimers& timers = timers_[node.value];
  const uint64_t nth = timers.count_set();
  if (choices_.watched()) after = overridden_wait(node, nth, after);
  if (after > kForever) after = kForever;
  const uint32_t place = claim_timer(node, effect, TimerSlot::State::armed);
  timers[place].nth = nth;
  timers[place].set = now_;
  timers[place].drift_ppm = drift_ppm;
  arm(node, place, now_ + (after.ns > 0 ? after : Duration{}));
}

[[gnu::always_inline]] inline void World::cancel_timer(NodeId node, const Effect& effect) {
  NodeTimers& timers = timers_[node.value];
  const uint32_t place = timers.find(effect.name, effect.number, effect.channel);
  if (place == TimerSlot::kNone) return;
  if (timers[place].state == TimerSlot::State::work) give_up_work(node, place);
  timers[place].state = TimerSlot::State::idle;
}

void World::Leader::take(NodeId reporter, const Fact& reported) {
  const uint64_t claimed = fact.term == kNoFactWord ? term + 1 : reported.words[fact.term];
  // Of two ballots of one round the higher node's holds, even if the other's quorum comes later.
  if (claimed < term || (claimed == term && node.valid() && reporter < node)) return;
  node = reporter;
  term = claimed;
}

[[gnu::always_inline]] inline void World::report(NodeId node, uint16_t channel, const Fact& fact) {
  const uint64_t number = trace_.count();
  observations_.facts.push_back(
      {fact, (*groups_)[channel].inside(node), now_, number, channel, node});
  if (fact.is<CausalStep>()) [[unlikely]] {
    --observations_.facts.back().event;  // it belongs to the previous event
    return;
  }
  trace_.fact(now_, node, channel, fact);
  if (Leader& leader = leaders_[channel]; leader.fact.several) [[unlikely]] {
    if (groups_->is_server(node)) leader.claims.take(leader.fact, node, fact);
  } else if (fact.type->tag == leader.fact.tag) {
    leader.take(node, fact);
  }
  if (!recovered_at_.empty()) note_recovery(node, fact);
  if (!faults_.watches_facts() || faults_.stopped()) return;
  if (story_) return StoryDirector(*this).take_fact(observations_.facts.back());
  strikes_.clear();
  faults_.on_fact(observations_.facts.back(), node, choices_, strikes_);
  for (Strike& due : strikes_)
    due.reporter = targeted_reporter(*groups_, observations_.facts.back());
  schedule_strikes(strikes_);
}

[[gnu::always_inline]] inline void World::record(NodeId node, uint16_t channel, const OpEvent& op) {
  const uint64_t number = trace_.count();
  trace_.operation(now_, node, op);
  if (story_) StoryDirector(*this).take_operation(node, channel, op);
  observations_.operations.push_back({op, (*groups_)[channel].inside(node), now_, number, channel});
}

// Inline, and so is what it calls: the loops of handlers' effects below are most of a run.
[[gnu::always_inline]] inline void World::carry_out(NodeId node, Effect& effect,
                                                    const EffectList& list) {
  switch (effect.kind) {
    case EffectKind::send:
      return send(node, effect);
    case EffectKind::set_timer:
      return set_timer(node, effect);
    case EffectKind::cancel_timer:
      return cancel_timer(node, effect);
    case EffectKind::fact:
      return report(node, effect.channel, list.facts[effect.number]);
    case EffectKind::operation:
      return record(node, effect.channel, list.operations[effect.number]);
    case EffectKind::work:
      return work(node, effect);
    case EffectKind::read:
      return read(node, effect);
    case EffectKind::output:
      return output(node, effect);
    default:
      if (is_write(effect.kind)) refuse_missing_disk();
  }
}

// For effects that a disk has held back.
void World::release(NodeId node, Effect& effect, const EffectList& list) {
  carry_out(node, effect, list);
}

// Each way is a function of its own and the last thing done, so that this one has nothing to save.
void World::apply_effects(NodeId node) {
  DiskUnit* unit = disk_of(node);
  if (unit == nullptr) return apply_without_disk(node);
  if (write_log_ != nullptr) return apply_and_log_writes(node);
  const bool through = unit->plain && unit->disk.settled() && !choices_.watched();
  return through ? apply_through_disk(node, *unit) : apply_behind_disk(node, *unit);
}

[[gnu::noinline, gnu::cold]] void World::apply_and_log_writes(NodeId node) {
  std::vector<Effect>* log = std::exchange(write_log_, nullptr);
  for (const Effect& effect : effects_.effects) {
    if (is_write(effect.kind)) log->emplace_back(effect).to = node;
  }
  apply_effects(node);
  write_log_ = log;
}

[[gnu::noinline]] void World::apply_without_disk(NodeId node) {
  for (Effect& effect : effects_.effects) carry_out(node, effect, effects_);
  effects_.clear();
}

[[gnu::noinline]] void World::apply_behind_disk(NodeId node, DiskUnit& unit) {
  unit.carry_out(
      effects_, [&](Effect& effect, const EffectList& list) { release(node, effect, list); },
      [&] { submit_write(node, unit); });
  effects_.clear();
}

// A disk on which a write is durable at once: nothing has to wait, nothing is queued.
[[gnu::noinline]] void World::apply_through_disk(NodeId node, DiskUnit& unit) {
  uint64_t records = 0;  // of the disk write that is being put together
  const auto end_write = [&] {
    if (records == 0) return;
    trace_.plain(now_, EventKind::write, 0, node, unit.disk.end_write_through(records), records);
    records = 0;
  };
  for (Effect& effect : effects_.effects) {
    if (!is_write(effect.kind)) {
      if (records != 0 && !is_timer(effect.kind)) end_write();
      carry_out(node, effect, effects_);
    } else if (effect.urgent) {
      unit.unforced.push_back(std::move(effect));
    } else {
      size_t forced = 0;
      try {
        for (; forced < unit.unforced.size(); ++forced, ++records)
          unit.disk.write_through(unit.unforced[forced]);
        if (effect.kind != EffectKind::flush) unit.disk.write_through(effect);
      } catch (const DiskMisuse& misuse) {
        EffectList rest = unwritten(effects_, effect, unit, forced, records, misuse);
        unit.carry_out(
            rest, [](Effect&, const EffectList&) {}, [&] { submit_write(node, unit); });
        throw;
      }
      unit.unforced.clear();
      if (effect.kind == EffectKind::flush) {
        end_write();
      } else {
        ++records;
      }
    }
  }
  end_write();
  effects_.clear();
}

}  // namespace ordain
