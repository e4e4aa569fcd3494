// Shows each step to the observer, and fires the rules that wait for a step.
#include <algorithm>

#include "sim/story/story_director.h"
#include "sim/world/world.h"

namespace ordain {

std::string_view HandlerStep::name() const {
  if (cause == Cause::message) return message->name();
  if (cause == Cause::timer) return table->timer_name(timer);
  return cause == Cause::start ? kStartStep : kRestartStep;
}

uint32_t HandlerStep::writes() const {
  uint32_t all = 0, forced = 0;
  for (const Effect& effect : effects->effects) {
    if (!is_write(effect.kind)) continue;
    if (effect.kind != EffectKind::flush) ++all;
    if (!effect.urgent) forced = all;
  }
  return forced;
}

void World::observe_steps(StepObserver* observer) {
  step_observer_.observer = observer;
  watches_steps_ = observer != nullptr || !step_rules_.empty();
}

void World::add_step_rule(FaultRule rule) {
  faults_.add(std::move(rule));
  watch_step_rule(static_cast<uint32_t>(faults_.rules().size() - 1));
}

// Rules fire in the order of their ids, so it does not matter when one was added.
void World::watch_step_rule(uint32_t place) {
  const std::vector<FaultRule>& rules = faults_.rules();
  const auto is_later = [&](uint32_t other) { return rules[other].id > rules[place].id; };
  step_rules_.insert(std::find_if(step_rules_.begin(), step_rules_.end(), is_later), place);
  watches_steps_ = true;
}

[[gnu::noinline]] void World::note_step(NodeId node, HandlerStep::Cause cause,
                                        const Payload* message, uint8_t timer) {
  const HandlerStep step{cause, timer, node, message, &table(node), &effects_};
  if (step_observer_.observer != nullptr) step_observer_.observer->on_step(*this, step);
  if (step_rules_.empty() || !is_up(node)) return;
  const std::string_view name = step.name();
  std::optional<uint32_t> kept;
  for (const uint32_t place : step_rules_) {
    const Trigger& trigger = faults_.rules()[place].trigger;
    const FactPattern& where = trigger.fact;
    if (trigger.step != name || (where.node.valid() && where.node != node)) continue;
    if (where.group != kAnyGroup && where.group != group(node)) continue;
    if (trigger.after_writes && step.writes() <= *trigger.after_writes) continue;
    if (story_) {
      StoryDirector director(*this);
      if (!director.admits(faults_.rules()[place], director.sighting(node))) continue;
    }
    const std::optional<Strike> due = faults_.on_match(place, now_, node, choices_);
    if (!due) continue;
    schedule_strikes({*due});
    if (!kept) kept = trigger.after_writes;
  }
  std::erase_if(step_rules_, [&](uint32_t place) { return faults_.is_spent(place); });
  DiskUnit* unit = disk_of(node);
  if (!kept || unit == nullptr) return;
  unit->disk.interrupt(now_, unit->unforced.size() + *kept);
  const bool was_plain = std::exchange(unit->plain, false);
  apply_effects(node);
  unit->plain = was_plain;
}

}  // namespace ordain
