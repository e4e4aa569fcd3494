#include "sim/explore/strategy/step_aims.h"

#include "sim/explore/strategy/aim_dice.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/message_fault.h"

namespace ordain {
namespace {

constexpr uint64_t kMostStepAims = 32;  // of each sort, in one run
// The percentages of runs with each sort of aim:
constexpr uint64_t kRareSteps = 15, kRareStepsWithoutFacts = 60, kInterruptedWrites = 85;

bool is_power_loss(const FaultSource& source) { return row_of(source.rule->action).cuts_power(); }

bool hits_any_server(const Action& crash) {
  return crash.target()->kind == TargetKind::any || crash.target()->kind == TargetKind::writing;
}

// A scenario cannot rely on the spacing of a rule that may have all servers down at once.
bool may_crash_at_any_time(const FaultSource& source, const Scenario& scenario) {
  uint32_t servers = 0;
  for (const ScenarioGroup& group : scenario.groups)
    servers = std::max(servers, group.plan.servers);
  return is_power_loss(source) && hits_any_server(source.rule->action) &&
         source.spacing.times == 0 &&
         source.rule->for_high / std::max<int64_t>(servers - 1, 1) > source.spacing.shortest;
}

struct RareStepAimer {
  AimDice dice;
  uint64_t key = 0;
  std::vector<size_t> faults{}, crashes{};  // sources, for rare steps and for interrupted writes
  uint64_t faults_left = 0, crashes_left = 0;
  uint64_t rarity = 1;  // a rare kind has at most one in so many of the steps
  uint64_t kinds_percent = 100;
  bool is_thorough = false;  // it also interrupts the later steps of a kind, and single writes

  void operator()(AimedFaults& aims, World& world, const HandlerStep& step, const CountedKind& kind,
                  const StepKinds& all) {
    const bool interrupts = crashes_left > 0 && !kind.by_writes.empty() && wants_crash(step, kind);
    if (!interrupts && (faults_left == 0 || !wants_fault(kind, all))) return;
    if (kind.name.empty() || kind.name == "?") return;
    const size_t source = dice.one_of(interrupts ? crashes : faults);
    const FaultRule& rule = *aims.plan().sources[source].rule;
    Aim aim{source,   0, 1, {}, rule.action, false, dice.length(rule.for_low, rule.for_high),
            kind.name};
    if (auto* crash = aim.action.as<faults::Crash>()) crash->unsent_to.reset();
    if (interrupts) {
      if (!world.is_unavailable(step.node) && world.groups().is_server(step.node) &&
          world.room_to_stop(world.group(step.node)) == 0)
        return;
      // A long outage would use up max_down, and so protect the next rare step.
      if (dice.percent(75))
        aim.lasts = dice.length(rule.for_low, std::min(rule.for_high, rule.for_low * 2));
      aim.after_writes = surviving_writes(step);
      aim.at_reporter = hits_any_server(aim.action);
      if (aim.at_reporter) *aim.action.target() = {TargetKind::reporter, {}};
    } else if (const auto aimed = aimed_at_reporter(aim.action, dice.under(4));
               aimed && dice.percent(66)) {
      aim.action = *aimed;
      aim.at_reporter = true;
    }
    aim.nth = all.matches(kind.name, aim.after_writes);
    if (aims.aim_at_step(world, step.node, std::move(aim)))
      --(interrupts ? crashes_left : faults_left);
  }

  // Faults at every kind would prevent the progress that leads to the rarest ones.
  bool wants_fault(const CountedKind& kind, const StepKinds& all) {
    return kind.count * rarity <= all.steps() && below(draw(key, kind.hash), 100) < kinds_percent &&
           dice.under(kind.count + 1) == 0;
  }

  // The chance falls with each step of a kind. It is never certain, because a later rare step may
  // need this one. The first start occurs in every run, so a low chance is enough.
  bool wants_crash(const HandlerStep& step, const CountedKind& kind) {
    const uint64_t odds = step.cause == HandlerStep::Cause::start ? 25 : 5;
    if ((!is_thorough && kind.count > 1) || dice.under(kind.count * odds) >= 3) return false;
    const uint32_t writes = step.writes();
    return writes > 1 || (is_thorough && writes == 1 && kind.sends && dice.percent(5));
  }

  // Prefers the places between unlike writes, which a long batch of appends would outnumber.
  uint32_t surviving_writes(const HandlerStep& step) {
    const uint32_t writes = step.writes();
    std::vector<size_t> boundaries;
    uint64_t previous = 0;
    uint32_t before = 0;
    for (const Effect& effect : step.effects->effects) {
      if (!is_write(effect.kind) || effect.kind == EffectKind::flush || before == writes) continue;
      if (std::exchange(previous, write_tag(effect)) != write_tag(effect) && before > 0) {
        boundaries.push_back(before);
      }
      ++before;
    }
    if (writes == 1 || (is_thorough && dice.percent(10))) return 0;
    const bool anywhere = boundaries.empty() || dice.percent(20);
    return static_cast<uint32_t>(anywhere ? dice.between(1, writes - 1) : dice.one_of(boundaries));
  }
};

}  // namespace

void plan_step_aims(uint64_t key, const Scenario& scenario, const std::vector<FaultSource>& all,
                    const std::vector<size_t>& weighted, AimPlan& plan) {
  if (scenario.story) return;
  RareStepAimer aimer{AimDice(key), derive_key(key, 1)};
  AimDice& dice = aimer.dice;
  aimer.rarity = dice.logarithmic(16, 255);
  aimer.kinds_percent = dice.between(25, 100);
  aimer.is_thorough = dice.percent(30);
  if (!weighted.empty() && dice.percent(plan.kinds.empty() ? kRareStepsWithoutFacts : kRareSteps)) {
    for (uint64_t left = dice.between(1, 6); left > 0; --left) {
      const size_t source = dice.one_of(weighted);
      if (message_fault(plan.sources[source].rule->action) == nullptr)
        aimer.faults.push_back(source);
    }
    plan.step_sources = aimer.faults;
  }
  if (dice.percent(kInterruptedWrites)) {
    const size_t planned = plan.sources.size();
    for (FaultSource source : all) {
      if (!may_crash_at_any_time(source, scenario)) continue;
      source.spacing = {source.spacing.from, {}, {}, 0};
      aimer.crashes.push_back(plan.sources.size());
      plan.sources.push_back(source);
    }
    // Otherwise the aims replace a rule's own crashes, which most runs should keep.
    const bool replaces = aimer.crashes.empty() && (aimer.is_thorough || plan.kinds.empty());
    for (size_t source = 0; replaces && source < planned; ++source) {
      if (!is_power_loss(plan.sources[source])) continue;
      aimer.crashes.push_back(source);
      plan.step_sources.push_back(source);
    }
  }
  if (!aimer.faults.empty()) aimer.faults_left = kMostStepAims;
  if (!aimer.crashes.empty()) aimer.crashes_left = kMostStepAims;
  if (aimer.faults_left + aimer.crashes_left > 0) plan.aim_at_steps = std::move(aimer);
}

}  // namespace ordain
