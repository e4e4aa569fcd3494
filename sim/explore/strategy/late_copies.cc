#include "sim/explore/strategy/late_copies.h"

#include <algorithm>

#include "sim/explore/strategy/aim_dice.h"
#include "sim/explore/strategy/fault_source.h"
#include "sim/explore/strategy/reach.h"

namespace ordain {
namespace {

constexpr uint32_t kDuplicateKind = 2;  // among the kinds that draw_swarm() enables
constexpr uint64_t kPercentCopied = 40;
constexpr uint64_t kMostCopies = 2000;  // in one run; a repro lists each

bool has_long_tail(const Distribution& delay) {
  return delay.kind == Distribution::Kind::bimodal && !delay.slow.zero() &&
         delay.slow_low > delay.high;
}

// A tail that takes more than a tenth of the originals would stop progress itself.
bool adds_thin_tail(const FaultRule& rule) {
  const auto* link = rule.action.as<faults::Link>();
  if (link == nullptr || rule.trigger.kind != TriggerKind::every) return false;
  const Distribution& delay = link->config.delay;
  return has_long_tail(delay) && uint64_t{delay.slow.num} * 10 <= delay.slow.den;
}

}  // namespace

bool LateCopies::are_possible(const Scenario& scenario) {
  const LinkConfig& all = scenario.network.all;
  const auto any_adds_tail = [](const std::vector<FaultRule>& rules) {
    return std::any_of(rules.begin(), rules.end(), adds_thin_tail);
  };
  return (scenario.swarm.duplicate || !all.duplicate.zero()) &&
         (has_long_tail(all.delay) || any_adds_tail(scenario.faults) ||
          any_adds_tail(scenario.swarm.rules));
}

bool LateCopies::need(uint32_t kind) const {
  if (kind < kFirstRuleKind) return kind == kDuplicateKind;
  return adds_thin_tail(swarm_->rules.at(kind - kFirstRuleKind));
}

bool LateCopies::answer(const Site& site, const Network& network, uint64_t& value) {
  const bool is_copy = site.aspect == static_cast<uint8_t>(LinkAspect::duplicate);
  if (!is_copy && site.aspect != static_cast<uint8_t>(LinkAspect::duplicate_delay)) return false;
  AimDice dice(site_hash(site, key_));
  if (added_ >= kMostCopies || (is_copy && !dice.percent(kPercentCopied))) return false;
  const LinkConfig& link = network.link(NodeId(site.a), NodeId(site.b));
  if (link.fifo || !has_long_tail(link.delay)) return false;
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
