// What a handler asked for, carried out in order.
#include <algorithm>

#include "sim/core/causal_step.h"
#include "sim/core/disk_misuse.h"
#include "sim/world/unknown_receiver.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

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
  if (effect.to.value >= population_.size()) refuse_receiver(effect);
  if (effect.to == node) return send_to_self(effect);
  if (!transport_.send_usual(env_, node, effect)) send_unusual(node, effect);
}

[[gnu::always_inline]] inline void World::report(NodeId node, uint16_t channel, const Fact& fact) {
  const uint64_t number = env_.trace.count();
  observations_.facts.push_back(
      {fact, groups()[channel].inside(node), now(), number, channel, node});
  if (fact.is<CausalStep>()) [[unlikely]] {
    --observations_.facts.back().event;  // it belongs to the previous event
    return;
  }
  env_.trace.fact(now(), node, channel, fact);
  const bool is_awaited = faults_.watches_facts() && !faults_.stopped();
  const bool led_before = is_awaited && observer_ && leaders_.leads(group(node), node);
  if (leaders_.may_change_by(channel, fact)) leaders_.take(groups(), channel, node, fact);
  if (down_limit_.awaits_fact(node)) down_limit_.note_fact(group(node), node, fact, now());
  if (is_awaited) match_fact(observations_.facts.back(), led_before);
}

[[gnu::always_inline]] inline void World::record(NodeId node, uint16_t channel, const OpEvent& op) {
  const uint64_t number = env_.trace.count();
  env_.trace.operation(now(), node, op);
  if (observer_) observer().on_operation(*this, node, channel, op);
  observations_.operations.push_back({op, groups()[channel].inside(node), now(), number, channel});
}

// Inline, and so is what it calls: the loops of handlers' effects below are most of a run.
[[gnu::always_inline]] inline void World::carry_out(NodeId node, Effect& effect,
                                                    const EffectList& list) {
  switch (effect.kind) {
    case EffectKind::send:
      return send(node, effect);
    case EffectKind::set_timer:
      return timers_.set(env_, node, effect, clocks_.find(node));
    case EffectKind::cancel_timer:
      return timers_.cancel(env_, node, effect);
    case EffectKind::fact:
      return report(node, effect.channel, list.facts[effect.number]);
    case EffectKind::operation:
      return record(node, effect.channel, list.operations[effect.number]);
    case EffectKind::work:
      return timers_.add_task(env_, node, effect, pace(node));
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
  NodeDisk* unit = disks_.of(node);
  if (unit == nullptr) return apply_without_disk(node);
  if (write_log_ != nullptr) log_requested_writes(node);
  return unit->writes_through(env_.choices) ? apply_through_disk(node, *unit)
                                            : apply_behind_disk(node, *unit);
}

[[gnu::noinline, gnu::cold]] void World::log_requested_writes(NodeId node) {
  for (const Effect& effect : effects_.effects) {
    if (is_write(effect.kind)) write_log_->emplace_back(effect).to = node;
  }
}

[[gnu::noinline]] void World::apply_without_disk(NodeId node) {
  for (Effect& effect : effects_.effects) carry_out(node, effect, effects_);
  effects_.clear();
}

[[gnu::noinline]] void World::apply_behind_disk(NodeId node, NodeDisk& unit) {
  unit.carry_out(
      effects_, [&](Effect& effect, const EffectList& list) { release(node, effect, list); },
      [&] { submit_write(node, unit); });
  effects_.clear();
}

// A disk on which a write is durable at once: nothing has to wait, nothing is queued.
[[gnu::noinline]] void World::apply_through_disk(NodeId node, NodeDisk& unit) {
  uint64_t records = 0;  // of the disk write that is being put together
  const auto end_write = [&] {
    if (records == 0) return;
    env_.trace.plain(now(), EventKind::write, 0, node, unit.disk.end_write_through(records),
                     records);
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
