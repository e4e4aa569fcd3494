#include "sim/explore/strategy/late_copies.h"

#include <algorithm>

#include "sim/explore/strategy/aim_dice.h"
#include "sim/explore/strategy/fault_source.h"
#include "sim/explore/strategy/reach.h"
#include "sim/scenario/swarm/time_scales.h"

namespace ordain {
namespace {

constexpr uint32_t kDuplicateKind = 2;  // among the kinds that draw_swarm() enables
constexpr uint64_t kPercentCopied = 40;
constexpr uint64_t kMostCopies = 2000;  // in one run; a repro lists each

// Sampled copies need a tail that begins beyond the usual delays, unlike the default swarm's.
bool has_long_tail(const Distribution& delay, CopyTiming timing) {
  return delay.kind == Distribution::Kind::bimodal && !delay.slow.zero() &&
         (timing == CopyTiming::sampled ? delay.slow_low : delay.slow_high) > delay.high;
}

// A tail that takes more than a tenth of the originals would stop progress itself.
bool adds_thin_tail(const FaultRule& rule, CopyTiming timing) {
  const auto* link = rule.action.as<faults::Link>();
  if (link == nullptr || rule.trigger.kind != TriggerKind::every) return false;
  const Distribution& delay = link->config.delay;
  return has_long_tail(delay, timing) && uint64_t{delay.slow.num} * 10 <= delay.slow.den;
}

bool is_every_server(const Target& end) {
  return end.kind == TargetKind::all && end.group == kAnyGroup && end.region.empty() &&
         end.within.empty();
}

// Returns the end of the tail that the rule may give all links between servers at any time, or 0.
Duration lasting_tail(const FaultRule& rule) {
  if (!adds_thin_tail(rule, CopyTiming::aimed) || rule.trigger.at.ns != 0 ||
      rule.trigger.times != 0 || rule.share_of_runs.num != rule.share_of_runs.den)
    return {};
  const faults::Link& link = *rule.action.as<faults::Link>();
  const bool may_overlap = rule.for_high > rule.trigger.every_low;
  return may_overlap && is_every_server(link.target) && is_every_server(link.other)
             ? link.config.delay.slow_high
             : Duration{};
}

}  // namespace

Duration LateCopies::tail_between_servers(const Scenario& scenario, const Registry& registry) {
  Duration out;
  if (default_swarm::assumes_synchrony(scenario, registry)) return out;
  for (const FaultRule& rule : scenario.faults) out = std::max(out, lasting_tail(rule));
  if (scenario.swarm.chance.zero()) return out;
  for (const FaultRule& rule : scenario.swarm.rules) out = std::max(out, lasting_tail(rule));
  return out;
}

bool LateCopies::are_possible(const Scenario& scenario, CopyTiming timing) {
  const LinkConfig& all = scenario.network.all;
  const auto any_adds_tail = [&](const std::vector<FaultRule>& rules) {
    return std::any_of(rules.begin(), rules.end(),
                       [&](const FaultRule& rule) { return adds_thin_tail(rule, timing); });
  };
  return (scenario.swarm.duplicate || !all.duplicate.zero()) &&
         (has_long_tail(all.delay, timing) || any_adds_tail(scenario.faults) ||
          any_adds_tail(scenario.swarm.rules));
}

bool LateCopies::need(uint32_t kind) const {
  if (kind < kFirstRuleKind) return kind == kDuplicateKind;
  return adds_thin_tail(swarm_->rules.at(kind - kFirstRuleKind), timing_);
}

bool LateCopies::answer(const Site& site, const Network& network, uint64_t& value) {
  const bool is_copy = site.aspect == static_cast<uint8_t>(LinkAspect::duplicate);
  if (!is_copy && site.aspect != static_cast<uint8_t>(LinkAspect::duplicate_delay)) return false;
  AimDice dice(site_hash(site, key_));
  if (added_ >= kMostCopies || (is_copy && !dice.percent(kPercentCopied))) return false;
  const LinkConfig& link = network.link(NodeId(site.a), NodeId(site.b));
  if (link.fifo || !has_long_tail(link.delay, timing_)) return false;
  if (is_copy) {
    value = 1;
    return true;
  }
  const auto ns = [](Duration duration) { return static_cast<uint64_t>(duration.ns); };
  value = dice.logarithmic(ns(link.delay.slow_low), ns(link.delay.slow_high)) - ns(link.delay.low);
  ++added_;
  return true;
}

}  // namespace ordain
