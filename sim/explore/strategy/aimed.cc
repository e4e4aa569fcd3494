#include "sim/explore/strategy/aimed.h"

#include <algorithm>
#include <array>

#include "sim/base/quirks/simulator.h"
#include "sim/explore/strategy/aim_dice.h"
#include "sim/explore/strategy/step_aims.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/swarm/default_ranges.h"
#include "sim/scenario/swarm/drawn_nodes.h"
#include "sim/scenario/swarm/served_keys.h"
#include "sim/scenario/swarm/time_scales.h"

namespace ordain {
namespace {

constexpr uint64_t kMostAims = 32;
constexpr uint64_t kRareReports = 64;     // of one kind in one run, at most
constexpr uint64_t kGuessedReports = 32;  // before anything is learned
constexpr uint64_t kMostReports = 1'000'000;
// The percentages of runs with each variation:
constexpr uint64_t kSmallClusters = 60, kLateCopies = 60, kHarshestSettings = 50;
constexpr uint64_t kShortRuns = 40, kShortRunsOfLargerClusters = 75;
constexpr uint64_t kShortRunsForProgress = 20, kLosslessRuns = 40, kDriftingRuns = 60;
constexpr uint64_t kEchoesAmongLateCopies = 30, kReadingClients = 10;
// Most bugs show in a campaign's first runs, whose counterexamples are simpler without these two.
constexpr uint64_t kFirstRunWithEchoesOrReaders = 16;
// Nearly all simple bugs show before this run, and variants find some of them less often.
constexpr uint64_t kFirstVariant = 100;
// The percentages of the later runs, by default_swarm::Variant. Over half keep the usual swarm,
// to which the last variant only adds a fault.
constexpr std::array<uint64_t, 4> kVariantShares{24, 11, 11, 16};
constexpr uint64_t kNoVariant = 0;
// Such a run reads its scenario twice, and a key that is never served shows in most of them.
constexpr uint64_t kServedKeys = 30;
// Among the kinds that draw_swarm() enables:
constexpr std::array<uint32_t, 4> kLossyKinds{1, 3, 4, 7};
constexpr uint32_t kDriftKind = 23;

// Returns the number of a variant, or kNoVariant.
uint64_t draw_variant(uint64_t key, const detail::SwarmVariants& known) {
  constexpr auto kSafetyOnly = static_cast<uint64_t>(default_swarm::Variant::safety_only);
  uint64_t roll = AimDice(derive_key(key, 11)).under(100), number = kNoVariant;
  for (const uint64_t share : kVariantShares) {
    ++number;
    if (roll < share)
      return number == kSafetyOnly && known.safety_only.empty() ? kNoVariant : number;
    roll -= share;
  }
  return kNoVariant;
}

Duration usual_delay(const Scenario& scenario) {
  const Duration longest = default_swarm::longest_usual_delay(scenario.network.all.delay);
  const Duration least = std::clamp(scenario.duration / 1000, microseconds(1), milliseconds(1));
  return std::clamp(longest, least, seconds(1));
}

// Returns the delay that a rule gives messages once and until healing, or 0.
Duration lasting_delay(const FaultRule& rule) {
  const auto* link = rule.action.as<faults::Link>();
  if (link == nullptr || rule.trigger.times != 1 || rule.for_high.ns != 0) return {};
  return default_swarm::longest_usual_delay(link->config.delay);
}

// A scripted fault must still have its time, and a program's start costs the same in a short run.
bool may_heal_early(const Scenario& scenario, const Registry& registry) {
  const auto waits = [](const FaultRule& rule) { return rule.trigger.at.ns > 0; };
  return std::none_of(scenario.faults.begin(), scenario.faults.end(), waits) &&
         std::none_of(scenario.swarm.rules.begin(), scenario.swarm.rules.end(), waits) &&
         scenario.liveness.bound + scenario.duration <= kMaxDuration &&
         !registry.find(scenario.groups.back().protocol)->runs_programs;
}

// Returns, of a few seeds derived from `seed`, the first that draws the smallest cluster of three
// or more servers. Most bugs need no more, and need fewer coincidences there.
uint64_t seed_of_small_cluster(const Scenario& scenario, uint64_t seed) {
  constexpr uint64_t kCandidates = 8, kFewestServers = 3;
  uint64_t best = seed, fewest = UINT64_MAX;
  for (uint64_t i = 0; i < kCandidates; ++i) {
    const uint64_t candidate = seed + (i << 32);
    const std::optional<uint64_t> servers = drawn_nodes(scenario, candidate);
    if (!servers) return seed;
    if (*servers < kFewestServers || *servers >= fewest) continue;
    best = candidate;
    fewest = *servers;
  }
  return best;
}

// Answers one run's questions about how often each kind of fact is reported. The tape gets the
// answers, which are much shorter than the counts.
class ReportCounts {
 public:
  ReportCounts(const std::vector<uint64_t>& most, size_t kinds, StrategyTape& tape)
      : most_(most),
        doublings_(std::min<uint64_t>(tape.number(kinds), kinds)),
        tape_(tape.flag(most.empty()) ? guesses_ : tape) {}

  // Excludes kinds that were appended to the protocol after the tape was recorded.
  size_t kinds() const { return doublings_.size(); }
  bool is_unseen(size_t kind) { return tape_.flag(reports(kind) == 0); }
  bool is_rare(size_t kind) { return tape_.flag(reports(kind) <= kRareReports); }

  // Draws a report's number as AimDice::logarithmic does. Only the last doubling needs the count.
  uint64_t draw_nth(size_t kind, uint64_t divisor, AimDice& dice) {
    const uint64_t most = std::clamp<uint64_t>(reports(kind) / divisor, 2, kMostReports);
    uint64_t& last = doublings_[kind];
    if (last == 0) last = tape_.number(static_cast<uint64_t>(std::bit_width(most)) - 2) % 30 + 1;
    const uint64_t doubling = dice.under(last + 1), from = uint64_t{1} << doubling;
    return dice.between(from, from + (doubling == last ? tape_.fixed(most, last) : from - 1));
  }

 private:
  uint64_t reports(size_t kind) const {
    return kind < most_.size() ? most_[kind] : kGuessedReports;
  }

  const std::vector<uint64_t>& most_;
  std::vector<uint64_t> doublings_;  // by kind; 0: not on the tape yet
  StrategyTape guesses_;             // is discarded, because a new strategy guesses the same
  StrategyTape& tape_;
};

// Draws the plan of one run. No single way to aim suits all bugs, so each run draws its way first.
class AimDrawer {
 public:
  AimDrawer(uint64_t key, const Scenario& scenario, const std::vector<uint64_t>& most_reports,
            StrategyTape& tape, AimPlan& plan)
      : dice_(key),
        scenario_(scenario),
        counts_(most_reports, plan.kinds.size(), tape),
        plan_(plan),
        delay_(usual_delay(scenario)) {}

  void expect_delay(Duration delay) { delay_ = std::max(delay_, delay); }

  // A short run is cheaper, but some bugs need a long one.
  // Returns what the duration is divided by.
  int64_t draw_duration(uint64_t percent_short) {
    constexpr int64_t kFewestDelays = 75;
    const bool is_long = scenario_.duration / 2 >= usual_delay(scenario_) * kFewestDelays;
    divisor_ = is_long && dice_.percent(percent_short) ? 2 : 1;
    plan_.duration = scenario_.duration / divisor_;
    return divisor_;
  }

  void draw_aims() {
    const std::vector<size_t> kinds = draw_kinds(), sources = weighted_sources();
    const uint64_t count = kinds.empty() || sources.empty() ? 0 : dice_.between(0, kMostAims);
    while (plan_.aims.size() < count) {
      const size_t kind = dice_.one_of(kinds);
      Aim aim = draw_aim(kind, dice_.one_of(sources));
      // A streak hits successive reports, such as one leader after another.
      for (uint64_t left = dice_.percent(40) ? dice_.between(2, 6) : 1; left > 0; --left) {
        aim.lasts = draw_length(*plan_.sources[aim.source].rule);
        plan_.aims.push_back(aim);
        ++aim.nth;
      }
    }
  }

  void draw_aims_at_steps(uint64_t key, const std::vector<FaultSource>& all) {
    plan_step_aims(key, scenario_, all, weighted_sources(), plan_);
  }

  // Draws aims at log lines. A campaign of real servers is too short to learn how often a line
  // comes, and the work that the line announces may take far longer than a message.
  void draw_aims_at_lines() {
    constexpr uint64_t kFrequentReports = 1000, kShortestMicros = 100, kLongestMicros = 500'000;
    const std::vector<size_t> kinds = draw_kinds(), sources = weighted_sources();
    if (kinds.empty() || sources.empty()) return;
    for (uint64_t left = dice_.logarithmic(4, kMostAims); left > 0; --left) {
      const size_t kind = dice_.one_of(kinds);
      Aim aim = draw_aim(kind, dice_.one_of(sources));
      if (dice_.percent(20)) aim.nth = static_cast<uint32_t>(dice_.between(1, kFrequentReports));
      if (dice_.percent(40)) {
        aim.after = {
            static_cast<int64_t>(dice_.logarithmic(kShortestMicros, kLongestMicros) * 1000)};
      }
      aim.lasts = draw_length(*plan_.sources[aim.source].rule);
      const auto is_same = [&](const Aim& other) {
        return other.kind == kind && other.nth == aim.nth;
      };
      if (std::none_of(plan_.aims.begin(), plan_.aims.end(), is_same)) plan_.aims.push_back(aim);
    }
  }

 private:
  // A kind that was never reported gets a small share, because an aim may bring it about.
  std::vector<size_t> draw_kinds() {
    const bool only_rare = dice_.percent(50);
    std::vector<size_t> all, rare;
    for (size_t kind = 0; kind < counts_.kinds(); ++kind) {
      const bool unseen = counts_.is_unseen(kind);
      if (unseen && !dice_.percent(25)) continue;
      all.push_back(kind);
      if (only_rare && (unseen || counts_.is_rare(kind))) rare.push_back(kind);
    }
    if (!rare.empty()) all = rare;
    if (all.empty() || dice_.percent(50)) return all;
    std::vector<size_t> few(dice_.between(1, 4));
    for (size_t& kind : few) kind = dice_.one_of(all);
    return few;
  }

  // Partitions and crashes lose work, so the moment matters most for them.
  std::vector<size_t> weighted_sources() const {
    std::vector<size_t> out;
    for (size_t source = 0; source < plan_.sources.size(); ++source) {
      const Action& action = plan_.sources[source].rule->action;
      size_t weight = row_of(action).crashes_node() ? 2 : 1;
      if (action.as<faults::Partition>() != nullptr) weight = 4;
      out.insert(out.end(), weight, source);
    }
    return out;
  }

  Aim draw_aim(size_t kind, size_t source) {
    const uint64_t nth = counts_.draw_nth(kind, static_cast<uint64_t>(divisor_), dice_);
    const Action& own = plan_.sources[source].rule->action;
    Aim out{source, kind, static_cast<uint32_t>(nth), {}, own, false, {}};
    const std::optional<Action> aimed = aimed_at_reporter(own, dice_.under(4));
    out.at_reporter = aimed && dice_.percent(66);
    if (out.at_reporter) out.action = *aimed;
    if (dice_.percent(40)) {  // within the next few messages, in whole microseconds
      const auto most = static_cast<uint64_t>(delay_.ns) * 3 / 1000;
      out.after = {static_cast<int64_t>(dice_.between(1, most) * 1000)};
    }
    return out;
  }

  Duration draw_length(const FaultRule& rule) { return dice_.length(rule.for_low, rule.for_high); }

  AimDice dice_;
  const Scenario& scenario_;
  ReportCounts counts_;
  AimPlan& plan_;
  Duration delay_;       // of a message in this run
  int64_t divisor_ = 1;  // of the scenario's duration
};

}  // namespace

// The tape has 0 for a usual run, 10 for a plain one, and otherwise 11 and the flags of echoes and
// readers. A token of an engine without them ends before the second 1. Since 00 never followed, it
// introduces the later additions: a variant's number, the served keys, and the two flags again.
void Aimed::choose_kind_of_run(const RunStart& start) {
  const bool is_plain = plain_every_ != 0 && start.index % plain_every_ == 0;
  const Scenario* scenario = start.scenario;
  const auto may_have = [&](uint64_t first_run) {
    return !is_plain && start.index >= first_run && scenario != nullptr && !scenario->story &&
           scenario->overrides.empty();
  };
  const bool may_vary = may_have(kFirstVariant);
  const uint64_t variant = may_vary && scenario->swarm_variants
                               ? draw_variant(key_, *scenario->swarm_variants)
                               : kNoVariant;
  const bool serves = may_vary && AimDice(derive_key(key_, 13)).percent(kServedKeys);
  const bool is_later = variant != kNoVariant || serves;
  const bool may_add = variant == kNoVariant && may_have(kFirstRunWithEchoesOrReaders);
  AimDice dice(derive_key(key_, 9));
  const bool echoes = may_add && dice.percent(kEchoesAmongLateCopies);
  const bool readers = may_add && dice.percent(kReadingClients);
  const bool is_unusual = tape_->flag(is_plain || echoes || readers || is_later);
  const bool adds = is_unusual && tape_->flag(!is_plain);
  plain_ = is_unusual && !adds;
  wants_echoes_ = adds && tape_->flag(echoes && !is_later);
  wants_readers_ = adds && tape_->flag(readers && !is_later);
  serves_keys_ = false;
  variant_.reset();
  if (!adds || wants_echoes_ || wants_readers_) return;
  const uint64_t number = tape_->number(variant);
  serves_keys_ = tape_->flag(serves);
  if (number != kNoVariant && number <= kVariantShares.size()) {
    variant_ = static_cast<default_swarm::Variant>(number);
    return;
  }
  wants_echoes_ = tape_->flag(echoes);
  wants_readers_ = tape_->flag(readers);
}

void Aimed::begin(RunStart& start) {
  key_ = derive_key(mix64(start.seed), name_tag("aimed"));
  tape_ = start.tape;
  choose_kind_of_run(start);
  divisor_ = 1;
  harshest_ = favours_progress_ = lossless_ = drifts_ = false;
  faults_.reset();
  copies_.reset();
  echoes_.reset();
  setting_ = start.setting;
  undrawn_ = start.scenario;
  if (!plain_ && start.scenario != nullptr &&
      AimDice(derive_key(key_, 5)).percent(kSmallClusters)) {
    start.seed = seed_of_small_cluster(*start.scenario, start.seed);
  }
}

std::vector<std::string> Aimed::workload(const Scenario& scenario, const Registry& registry) const {
  if (undrawn_ == nullptr) return {};
  std::vector<std::string> out;
  if (variant_) {
    out = default_swarm::variant_settings(*variant_, *undrawn_, scenario, registry,
                                          derive_key(key_, 12));
  } else if (wants_readers_) {
    out = default_swarm::reading_clients(*undrawn_, scenario, registry);
  }
  if (!serves_keys_) return out;
  for (std::string& setting : default_swarm::served_keys(scenario, registry))
    out.push_back(std::move(setting));
  return out;
}

AimedFaults* Aimed::aim(const Scenario& scenario, const Registry& registry) {
  const Scenario& usual = undrawn_ != nullptr ? *undrawn_ : scenario;
  is_long_ = scenario.duration > usual.duration * 3;
  if (plain_ || overrides_fix_faults(scenario)) return nullptr;
  const ScenarioGroup& group = scenario.group();
  if (const Additions added = additions_to(*registry.find(group.protocol), group.plan);
      added.aim_from) {
    AimPlan plan{added.facts, unspaced_sources(scenario, *added.aim_from), {}, scenario.duration};
    AimDrawer(derive_key(key_, 1), scenario, most_reports_, *tape_, plan).draw_aims_at_lines();
    return &faults_.emplace(scenario, std::move(plan));
  }
  AimDice dice(derive_key(key_, 4));
  harshest_ = dice.percent(kHarshestSettings);
  favours_progress_ = !scenario.rules().has(quirk::aims_only_at_facts) &&
                      !registry.find(group.protocol)->runs_programs;
  // Steady losses keep a cluster from its rarer states, whereas drift costs no progress.
  lossless_ = favours_progress_ && dice.percent(kLosslessRuns);
  drifts_ = favours_progress_ && dice.percent(kDriftingRuns);
  const CopyTiming timing =
      wants_echoes_ && favours_progress_ ? CopyTiming::aimed : CopyTiming::sampled;
  if (dice.percent(kLateCopies) && !variant_ && LateCopies::are_possible(scenario, timing)) {
    copies_.emplace(scenario.swarm, derive_key(key_, 6), timing);
    if (timing == CopyTiming::aimed)
      echoes_.emplace(derive_key(key_, 10), LateCopies::tail_between_servers(scenario, registry));
  }
  AimPlan plan{
      fact_kinds(scenario, registry), fault_sources(scenario, registry), {}, scenario.duration};
  if (plan.sources.empty()) return nullptr;
  const std::vector<FaultSource> all_sources = plan.sources;
  // Aims take the place of a limited rule's own faults, which would mostly leave fewer faults.
  // A variant needs all of them.
  std::erase_if(plan.sources, [&](const FaultSource& source) {
    if (!source.is_limited() || !is_enabled(source, scenario)) return false;
    return variant_.has_value() || !dice.percent(source.of_swarm ? 25 : 50);
  });
  AimDrawer drawer(derive_key(key_, 1), scenario, most_reports_, *tape_, plan);
  if (may_heal_early(scenario, registry)) {
    // Where the sizes have fixed shares, shorter runs make up for the cost of more servers.
    const bool is_larger =
        group.plan.servers > usual.group().plan.servers && !drawn_nodes(usual, scenario.seed);
    const uint64_t usually = favours_progress_ ? kShortRunsForProgress : kShortRuns;
    divisor_ = drawer.draw_duration(is_larger ? kShortRunsOfLargerClusters : usually);
  }
  for (uint32_t place = 0; place < scenario.swarm.rules.size(); ++place) {
    const FaultRule& rule = scenario.swarm.rules[place];
    const Duration delay = lasting_delay(rule);
    if (delay.ns > 0 && is_enabled({&rule, true, place, {}}, scenario)) drawer.expect_delay(delay);
  }
  drawer.draw_aims();
  if (favours_progress_) drawer.draw_aims_at_steps(derive_key(key_, 7), all_sources);
  return &faults_.emplace(scenario, std::move(plan));
}

// Some bugs need steady progress, and others many kinds of fault at once. Some runs therefore
// enable fewer of the swarm's kinds than the seed does, and some enable more.
bool Aimed::enables(uint32_t kind, bool drawn) const {
  if (copies_ && copies_->need(kind)) return true;
  if (drifts_ && kind == kDriftKind) return true;
  if (lossless_ && std::count(kLossyKinds.begin(), kLossyKinds.end(), kind) > 0) return false;
  uint64_t intensity = below(draw(key_, 2), 4);  // 0: fewer kinds; 1: more
  if (favours_progress_ && intensity == 1) intensity = below(draw(key_, 8), 2);
  const bool changed = AimDice(derive_key(derive_key(key_, 3), kind)).percent(60);
  return intensity >= 2 || !changed ? drawn : intensity == 1;
}

bool Aimed::is_enabled(const FaultSource& source, const Scenario& scenario) const {
  const Ratio chance = scenario.swarm.chance;
  if (!source.of_swarm || chance.certain()) return true;
  const Site site = source.switch_site();
  const uint64_t bits = Choices(scenario.seed).bits(site.stream, site.a, site.b, site.ordinal);
  return enables(site.b, chance.hit(Choices::aspect_bits(bits, site.aspect)));
}

bool Aimed::answer(const Site& site, uint64_t bound, uint64_t& value) {
  if (plain_) return false;
  if (site.stream == Stream::link) {
    const Network* network = answers_after_start() ? setting_->started_network : nullptr;
    return network != nullptr && copies_->answer(site, *network, value);
  }
  if (site.stream == Stream::clock && (harshest_ || drifts_) && bound > 2) {
    value = bound / 2 + value % 2;  // the two ends of a range around zero (from_benign)
    return true;
  }
  return site.stream == Stream::fault && site.a == kSwarmRule && answer_swarm(site, bound, value);
}

bool Aimed::answer_swarm(const Site& site, uint64_t bound, uint64_t& value) const {
  if (site.aspect == static_cast<uint8_t>(FaultAspect::swarm)) {
    value = enables(site.b, value != 0) ? 1 : 0;
  } else if (site.b < kFirstRuleKind) {  // a rate, a latency or a clock error
    if (harshest_ || (drifts_ && site.b == kDriftKind)) value = bound - 1;
  } else if (copies_ && copies_->need(site.b)) {
    value = 0;  // the shortest period
  } else {
    value /= static_cast<uint64_t>(divisor_);  // a shorter run gets the shorter periods of a rule
  }
  return true;
}

void Aimed::learn(const Learned& learned) {
  most_reports_.resize(std::max(most_reports_.size(), learned.plan.size()));
  for (size_t kind = 0; kind < learned.plan.size(); ++kind) {
    most_reports_[kind] = std::max(most_reports_[kind], learned.plan[kind]);
  }
}

// The counts of a long or intense run would put most later aims beyond the end of a usual run.
std::vector<uint64_t> Aimed::plan() const {
  return faults_ && !is_long_ && !variant_ ? faults_->reports() : std::vector<uint64_t>{};
}

}  // namespace ordain
