#include "sim/fault/swarm.h"

#include <algorithm>
#include <set>

#include "sim/base/text.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/message_fault.h"
#include "sim/fault/targets.h"

namespace ordain {
namespace {

class Drawer {
 public:
  Drawer(const SwarmSpec& spec, const Choices& choices) : spec_(spec), choices_(choices) {}

  // Whether the kind is on, and a position in its range; each kind has a place of its own, so that
  // adding a kind leaves the draws of others alone.
  bool on(uint32_t kind) const { return spec_.has_every_kind || on(kind, spec_.chance); }
  bool on(uint32_t kind, Ratio chance) const {
    const Site site{Stream::fault, static_cast<uint8_t>(FaultAspect::swarm), kSwarmRule, kind, 0};
    const uint64_t bits = choices_.bits(site.stream, site.a, site.b, 0);
    return choices_.strikes(site, Choices::aspect_bits(bits, site.aspect), chance);
  }
  int64_t between(uint32_t kind, int64_t low, int64_t high) const {
    return choose_between(FaultAspect::amount, low, std::max(low, high), {kSwarmRule, kind},
                          choices_, 1);
  }
  // Ratios are drawn in steps of one in ten thousand.
  Ratio ratio(uint32_t kind, const Range<Ratio>& range) const {
    const auto steps = [](Ratio r) {
      return static_cast<int64_t>(uint64_t{r.num} * 10'000 / r.den);
    };
    return {static_cast<uint32_t>(between(kind, steps(range.low), steps(range.high))), 10'000};
  }

 private:
  const SwarmSpec& spec_;
  const Choices& choices_;
};

struct RatioKind {
  const char *name, *noun;
  const std::optional<Range<Ratio>>& range;
  Ratio& target;
};

void set_longest(Distribution& delay, Duration longest) {
  if (delay.kind == Distribution::Kind::bimodal) {
    delay.high = longest;  // the scenario's late messages stay as late as they are
  } else {
    delay = Distribution::uniform(delay.shortest(), longest);
  }
}

// Applies what the swarm drew for all links to a link with a rule. A value that the rule sets
// itself is only ever made worse: a slow or lossy link stays at least as slow and lossy.
void apply_draws(const LinkConfig& before, const LinkConfig& drawn, uint32_t kinds,
                 Duration longest, LinkConfig& link) {
  const auto raise = [&](std::string_view key, Ratio LinkConfig::*ratio) {
    if ((kinds & setting_bit<LinkConfig>(key)) == 0) return;
    const Ratio own = link.*ratio, wanted = drawn.*ratio;
    const bool lower = uint64_t{own.num} * wanted.den < uint64_t{wanted.num} * own.den;
    if (lower || own == before.*ratio) link.*ratio = wanted;
  };
  raise("loss", &LinkConfig::loss);
  raise("duplicate", &LinkConfig::duplicate);
  raise("corrupt", &LinkConfig::corrupt);
  Distribution& delay = link.delay;
  const bool bimodal = delay.kind == Distribution::Kind::bimodal;
  if (delay == before.delay) {
    delay = drawn.delay;
  } else if (longest > (bimodal ? delay.high : delay.longest())) {
    set_longest(delay, longest);
  }
}

std::string occasion_of(const Trigger& trigger) {
  if (!trigger.step.empty()) return " at each " + trigger.step + " step";
  if (!trigger.message) return " at each " + std::string(trigger.fact.type->name);
  const std::string& type = trigger.message->pattern.type;
  const std::string message = type == kAnyMessage ? "message" : type + " message";
  return trigger.message->sampled ? " at some " + message + "s" : " at each " + message;
}

// JSON reports call the fault by its `name`, and people by its `noun`.
void add_entry(SwarmDraw& out, std::string_view name, std::string_view noun, std::string extent) {
  out.on.push_back(std::string(name) + extent);
  out.sampled.push_back({noun, std::move(extent)});
}

std::string_view sampled_noun(const Action& fault) {
  switch (kind_of(fault)) {
    case FaultKind::duplicate:
      return "message duplication";
    case FaultKind::stall:
      return "thread stall";
    case FaultKind::link:
      return "slow or unreliable link";
    case FaultKind::hold:
    case FaultKind::slow:
    case FaultKind::clock:
      return row_of(fault).counted.noun;
    default:
      return fault.text().name;
  }
}

// Returns whether the rule is the first fault of a kind that each run must have.
bool is_first_fault(const FaultRule& rule) {
  return rule.trigger.message && rule.trigger.times != 0 && !row_of(rule.action).is_permanent;
}

// Draws the recurring faults that are on, and a period for each.
void draw_rules(const SwarmSpec& spec, const Drawer& drawer, std::vector<FaultRule>& faults,
                SwarmDraw& out) {
  faults.reserve(faults.size() + spec.rules.size());
  // If each kind has a rule anyway, frequent or many further faults would stop all operations.
  const int64_t named =
      spec.has_every_kind ? std::count_if(spec.rules.begin(), spec.rules.end(), is_first_fault) : 0;
  const Ratio further =
      spec.has_every_kind ? Ratio{1, 1 + 3 * static_cast<uint32_t>(named)} : spec.chance;
  std::set<FaultKind> kinds;
  int64_t nth = 0;  // first faults take successive messages, so that none hides another
  for (uint32_t i = 0; i < spec.rules.size(); ++i) {
    if (is_first_fault(spec.rules[i])) {
      FaultRule& first = faults.emplace_back(spec.rules[i]);
      first.id = kFirstSwarmRule + i;
      nth = nth > 0 ? nth + 1 : drawer.between(100 + i, 1, first.trigger.nth);
      first.trigger.nth = static_cast<uint32_t>(nth);
      add_entry(out, first.action.text().name, sampled_noun(first.action), " at an early message");
      continue;
    }
    const bool is_needed =
        spec.has_every_kind && kinds.insert(kind_of(spec.rules[i].action)).second;
    const bool is_once =
        row_of(spec.rules[i].action).is_permanent && spec.rules[i].trigger.kind == TriggerKind::at;
    const Ratio chance = is_once ? spec.rules[i].share_of_runs : further;
    if (!drawer.on(100 + i, is_needed ? Ratio{1, 1} : chance)) continue;
    FaultRule rule = spec.rules[i];
    if (is_once) rule.share_of_runs = {1, 1};
    rule.id = kFirstSwarmRule + i;
    const Target* target = rule.action.target();
    const bool of_client = target != nullptr && target->kind == TargetKind::any_client;
    const auto add = [&](std::string when) {
      const std::string_view name = rule.action.text().name;
      if (of_client) return add_entry(out, "client ", "client ", std::string(name) + when);
      add_entry(out, name, sampled_noun(rule.action), std::move(when));
    };
    if (is_once || rule.trigger.kind == TriggerKind::fact) {
      add(is_once ? "" : occasion_of(rule.trigger));
      faults.push_back(std::move(rule));
      continue;
    }
    const int64_t stretch = row_of(rule.action).lasts ? std::clamp<int64_t>(named, 1, 4) : 1;
    const Duration period{
        drawer.between(100 + i, rule.trigger.every_low.ns, rule.trigger.every_high.ns) * stretch};
    rule.trigger.every_low = period / 2;
    rule.trigger.every_high = period + period / 2;
    add(" about every " + format_duration(period));
    faults.push_back(std::move(rule));
  }
}

}  // namespace

bool SwarmSpec::empty() const {
  return !loss && !duplicate && !corrupt && !delay && !disk_latency && !stall && !torn && !lying &&
         !bit_rot && !skew && !drift_ppm && rules.empty();
}

SwarmDraw draw_swarm(const SwarmSpec& spec, const Choices& choices, NetworkConfig& network,
                     DiskConfig& disk, ClockConfig& clocks, std::vector<FaultRule>& faults) {
  const Drawer drawer(spec, choices);
  SwarmDraw out;
  const LinkConfig before = network.all;
  uint32_t link_kinds = 0;  // the ratios of links that were drawn
  Duration longest;         // the delay that was drawn
  const RatioKind ratios[] = {
      {"loss", "message loss", spec.loss, network.all.loss},
      {"duplicate", "message duplication", spec.duplicate, network.all.duplicate},
      {"corrupt", "message corruption", spec.corrupt, network.all.corrupt},
      {"stall", "disk stalls", spec.stall, disk.stall},
      {"torn", "torn writes", spec.torn, disk.torn},
      {"lying", "ignored fsyncs", spec.lying, disk.lying},
      {"bit_rot", "bit rot", spec.bit_rot, disk.bit_rot}};
  uint32_t kind = 0;
  for (const RatioKind& r : ratios) {
    ++kind;
    if (!r.range || !drawer.on(kind)) continue;
    r.target = drawer.ratio(kind, *r.range);
    link_kinds |= setting_bit<LinkConfig>(r.name);
    add_entry(out, r.name, r.noun, " " + format_ratio(r.target));
  }
  if (spec.delay && drawer.on(20)) {
    longest = Duration{drawer.between(20, spec.delay->low.ns, spec.delay->high.ns)};
    const Duration high = std::max(network.all.delay.shortest(), longest);
    set_longest(network.all.delay, high);
    add_entry(out, "delay", "message delay", " up to " + format_duration(high));
  }
  if (spec.every_link) {
    for (LinkRule& rule : network.links) {
      apply_draws(before, network.all, link_kinds, longest, rule.config);
    }
  }
  if (spec.disk_latency && drawer.on(21)) {
    const Duration high{drawer.between(21, spec.disk_latency->low.ns, spec.disk_latency->high.ns)};
    disk.latency = Distribution::uniform({}, high);
    add_entry(out, "disk latency", "disk latency", " up to " + format_duration(high));
  }
  if (spec.skew && drawer.on(22)) {
    const Duration most{drawer.between(22, spec.skew->low.ns, spec.skew->high.ns)};
    clocks.skew_low = -most;
    clocks.skew_high = most;
    add_entry(out, "clock skew", "clock skew", " up to " + format_duration(most));
  }
  if (spec.drift_ppm && drawer.on(23)) {
    const int64_t most = drawer.between(23, spec.drift_ppm->low, spec.drift_ppm->high);
    clocks.drift_low_ppm = -most;
    clocks.drift_high_ppm = most;
    out.on.push_back("clock drift up to " + std::to_string(most) + " ppm");
    out.sampled.push_back({"clock drift", "", most});
  }
  draw_rules(spec, drawer, faults, out);
  return out;
}

}  // namespace ordain
