#include "sim/explore/strategy/aimed.h"

#include <algorithm>
#include <bit>
#include <cstdlib>

#include "sim/base/rng.h"

namespace ordain {
namespace {

uint64_t tune(const char* name, uint64_t usual) {
  const char* text = std::getenv(name);
  return text != nullptr ? std::strtoull(text, nullptr, 10) : usual;
}
const uint64_t kMostAims = tune("AIMS", 32), kReporter = tune("REP", 66), kAtOnce = tune("NOW", 50),
               kFocus = tune("FOCUS", 50), kStreak = tune("STREAK", 30), kLogFor = tune("LOGFOR", 50),
               kCut = tune("CUT", 0), kCutMax = tune("CUTMAX", 8), kCutMin = tune("CUTMIN", 2), kCalm = tune("CALM", 0), kStorm = tune("STORM", 0),
               kExtreme = tune("EXT", 0), kLogNth = tune("LOGNTH", 100), kFewSources = tune("FEWSRC", 50);

class AimDice {
 public:
  explicit AimDice(uint64_t key) : key_(key) {}
  uint64_t under(uint64_t bound) { return below(draw(key_, rolls_++), bound); }
  bool percent(uint64_t chance) { return under(100) < chance; }
  uint64_t between(uint64_t low, uint64_t high) { return low + under(high - low + 1); }
  // Each power of two in the range is equally likely. Requires 1 <= low <= high.
  uint64_t logarithmic(uint64_t low, uint64_t high) {
    const auto doublings = static_cast<uint64_t>(std::bit_width(high / low));
    const uint64_t from = low << under(doublings);
    return between(from, std::min(high, 2 * from - 1));
  }
  template <class T>
  std::vector<T> some(std::vector<T> all, uint64_t count) {
    count = std::min<uint64_t>(count, all.size());
    for (size_t i = 0; i < count; ++i) std::swap(all[i], all[between(i, all.size() - 1)]);
    all.resize(count);
    return all;
  }

 private:
  uint64_t key_;
  uint64_t rolls_ = 0;
};

// Draws the aims of one run.
class AimDrawer {
 public:
  AimDrawer(uint64_t key, const Scenario& scenario, const std::vector<uint64_t>& most_reports)
      : dice_(key), scenario_(scenario), most_reports_(most_reports) {}

  void draw_into(AimPlan& plan) {
    plan.duration = duration();
    std::vector<size_t> kinds, sources;
    for (size_t kind = 0; kind < plan.kinds.size(); ++kind) {
      if (reports(kind) > 0 || dice_.percent(25)) kinds.push_back(kind);
    }
    if (kinds.empty()) return;
    for (size_t source = 0; source < plan.sources.size(); ++source) sources.push_back(source);
    if (dice_.percent(kFocus)) kinds = dice_.some(kinds, dice_.between(1, 4));
    if (dice_.percent(kFewSources)) sources = dice_.some(sources, dice_.between(1, 3));
    for (const uint64_t count = dice_.between(0, kMostAims); plan.aims.size() < count;) {
      Aim aim;
      aim.source = sources[dice_.under(sources.size())];
      aim.kind = kinds[dice_.under(kinds.size())];
      const uint64_t most = std::clamp<uint64_t>(reports(aim.kind) * static_cast<uint64_t>(plan.duration.ns / 1000) / static_cast<uint64_t>(scenario_.duration.ns / 1000), 2, 1'000'000);
      aim.nth = static_cast<uint32_t>(dice_.percent(kLogNth) ? dice_.logarithmic(1, most) : dice_.between(1, most));
      const FaultRule& rule = *plan.sources[aim.source].rule;
      const std::optional<Action> aimed = aimed_at_reporter(rule.action, dice_.under(4));
      aim.at_reporter = aimed && dice_.percent(kReporter);
      aim.action = aim.at_reporter ? *aimed : rule.action;
      aim.after = dice_.percent(kAtOnce) ? Duration{} : reaction_time();
      for (uint64_t n = dice_.percent(kStreak) ? dice_.between(2, 6) : 1; n > 0; --n, ++aim.nth) {
        aim.lasts = length(rule);
        plan.aims.push_back(aim);
      }
    }
  }

 private:
  uint64_t reports(size_t kind) const {
    return most_reports_.empty() ? 32 : kind < most_reports_.size() ? most_reports_[kind] : 0;
  }
  Duration duration() {
    const Duration whole = scenario_.duration;
    if (!dice_.percent(kCut)) return whole;
    return whole / static_cast<int64_t>(dice_.between(kCutMin, kCutMax));
  }
  Duration reaction_time() {
    const Distribution& delay = scenario_.network.all.delay;
    const Duration usual = delay.kind == Distribution::Kind::bimodal ? delay.high : delay.longest();
    const auto most = static_cast<uint64_t>(std::clamp(usual, milliseconds(1), seconds(1)).ns) * 3;
    return {static_cast<int64_t>(dice_.between(1, most / 1000) * 1000)};
  }
  Duration length(const FaultRule& rule) {
    if (rule.for_high.ns == 0) return {};
    const auto low = static_cast<uint64_t>(std::max<int64_t>(rule.for_low.ns, 1));
    const auto high = static_cast<uint64_t>(rule.for_high.ns);
    return {static_cast<int64_t>(dice_.percent(kLogFor) ? dice_.logarithmic(low, high)
                                                        : dice_.between(low, high))};
  }

  AimDice dice_;
  const Scenario& scenario_;
  const std::vector<uint64_t>& most_reports_;
};

}  // namespace

void Aimed::begin(RunStart& start) {
  key_ = derive_key(mix64(start.seed), name_tag("aimed"));
  faults_.reset();
}

AimedFaults* Aimed::aim(const Scenario& scenario, const Registry& registry) {
  AimPlan plan{fact_kinds(scenario, registry), fault_sources(scenario, registry), {}, {}};
  if (plan.sources.empty()) return nullptr;
  AimDrawer(derive_key(key_, 1), scenario, most_reports_).draw_into(plan);
  return &faults_.emplace(scenario, std::move(plan));
}

bool Aimed::answer(const Site& site, uint64_t bound, uint64_t& value) {
  if (site.stream != Stream::fault || site.a != kSwarmRule) return false;
  const uint64_t mood = below(draw(key_, 2), 100);
  AimDice dice(derive_key(derive_key(key_, 3 + site.aspect), site.b));
  if (site.aspect == static_cast<uint8_t>(FaultAspect::swarm)) {
    if (mood < kCalm && dice.percent(66)) return value = 0, true;
    if (mood >= 100 - kStorm && dice.percent(50)) return value = 1, true;
    return false;
  }
  if (!dice.percent(kExtreme)) return false;
  value = site.b >= 100 ? 0 : bound - 1;
  return true;
}

void Aimed::learn(const Learned& learned) {
  most_reports_.resize(std::max(most_reports_.size(), learned.plan.size()));
  for (size_t kind = 0; kind < learned.plan.size(); ++kind) {
    most_reports_[kind] = std::max(most_reports_[kind], learned.plan[kind]);
  }
}

std::vector<uint64_t> Aimed::plan() const {
  return faults_ ? faults_->reports() : std::vector<uint64_t>{};
}

}  // namespace ordain
