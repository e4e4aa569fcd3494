#include "tools/programs/runner/code/stall_sampler.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "tools/programs/runner/limits.h"

namespace ordain::runner {

StallSampler::StallSampler(const StallRequest& request, uint64_t salt, int64_t now)
    : request_(request),
      random_(request.seed),
      began_(now),
      now_(now),
      next_pick_(now),
      next_survey_(now) {
  constexpr unsigned kQuiet = 1U << kQuietCall, kSystem = 1U << kSystemCall | kQuiet;
  constexpr unsigned kLocks = 1U << kLock, kOthers = 1U << kOtherCall;
  constexpr unsigned kMixes[] = {kSystem, kLocks,           kSystem | kLocks,          kLocks,
                                 kQuiet,  kLocks | kOthers, kSystem | kLocks | kOthers};
  constexpr int64_t kGaps[] = {70, 70, 100, 100, 400};
  // The ninths of the range's octaves that a run leaves out, below and above. Most races need about
  // the time between two requests, and a run has room for many more of such stalls than of long
  // ones.
  constexpr std::pair<int, int> kBands[] = {{1, 5}, {3, 4}, {3, 4}, {4, 3}, {0, 0}, {5, 0}};
  kinds_ = kMixes[below(std::ssize(kMixes))];
  gap_percent_ = kGaps[below(std::ssize(kGaps))] * request.nth;
  const auto octaves = static_cast<int>(std::bit_width(
                           static_cast<uint64_t>(request.longest.ns / request.shortest.ns))) -
                       1;
  const auto [lower, upper] = kBands[below(std::ssize(kBands))];
  request_.shortest.ns <<= octaves * lower / 9;
  request_.longest.ns >>= octaves * upper / 9;
  has_streaks_ = below(3) != 0 && !uses_code();  // they would crowd out the instructions
  random_ = SplitMix(random_.next() ^ salt);
}

bool StallSampler::watches(SiteKey key) const {
  const auto found = sites_.find(key);
  return found != sites_.end() && found->second.is_watched();
}

// A run has too few stalls for all the sites of a large file, so it takes a sample. That consists
// of blocks, because each page with a breakpoint is copied. Libraries that are loaded late are
// mostly those of other libraries.
std::vector<SiteKey> StallSampler::add_file(size_t file, const CodeSites& sites, bool is_library) {
  constexpr uint64_t kSitesOfKind = 2000, kBlock = 512;
  const uint64_t quota = kSitesOfKind / (is_library ? ++libraries_ : 1), salt = random_.next();
  const auto kind_of = [](const CodeSite& site) { return site.synchronises ? kLock : kOtherCall; };
  std::array<uint64_t, kKinds> counts{};
  for (const CodeSite& site : sites) counts[kind_of(site)] += site.pauses ? 0 : 1;
  std::vector<SiteKey> added;
  for (const CodeSite& site : sites) {
    const Kind kind = kind_of(site);
    if (site.pauses || (kinds_ >> kind & 1U) == 0) continue;
    if (SplitMix(salt + site.offset / kBlock).next() % counts[kind] >= quota) continue;
    added.push_back({file, site.offset});
    sites_[added.back()].kind = kind;
  }
  return added;
}

std::vector<SiteKey> StallSampler::begin_instant(int64_t now) {
  constexpr int64_t kSurveyInterval = 50 * kMillisecond, kLongestArrears = 20 * kMillisecond;
  now_ = now;
  ++instant_;
  std::vector<SiteKey> watched;
  if (now >= next_survey_) {
    next_survey_ = now + kSurveyInterval;
    recent_discoveries_ /= 2;
    watched = std::exchange(seen_once_, {});
    for (const SiteKey key : watched) sites_.at(key).phase = Phase::watched_again;
  }
  for (next_pick_ = std::max(next_pick_, now - kLongestArrears); next_pick_ <= now;) {
    const std::optional<SiteKey> key = pick();
    if (!key) break;
    watched.push_back(*key);
  }
  return watched;
}

// The length is about log-uniform. Early stalls are short, so that one cannot fill a short run.
Duration StallSampler::sample_length() {
  constexpr int64_t kFirstLimit = 64 * kMillisecond;
  const int64_t shortest = request_.shortest.ns;
  const int64_t longest =
      std::clamp(std::max((now_ - began_) / 5, kFirstLimit), shortest, request_.longest.ns);
  const auto octaves = std::bit_width(static_cast<uint64_t>((longest - 1) / shortest) | 1U);
  const int64_t low = shortest << below(static_cast<int64_t>(octaves));
  const int64_t length = low + below(std::min(low, longest - low) + 1);
  return {std::max(length / kMillisecond * kMillisecond, shortest)};
}

// A streak stays with one system call, so that threads run undisturbed elsewhere.
std::optional<SiteKey> StallSampler::take_from_pool() {
  constexpr int64_t kLongestStreak = 32, kPatience = 100 * kMillisecond;
  if (streak_left_ > 0 && std::erase(pools_[sites_.at(last_pick_).kind], last_pick_) > 0) {
    --streak_left_;
    return last_pick_;
  }
  if (streak_left_ > 0 && now_ < picked_at_ + kPatience) return std::nullopt;
  streak_left_ = 0;
  std::vector<std::vector<SiteKey>*> pools;
  for (unsigned kind = 0; kind < kKinds; ++kind) {
    if ((kinds_ >> kind & 1U) != 0 && !pools_[kind].empty()) pools.push_back(&pools_[kind]);
  }
  std::vector<SiteKey>& pool =
      pools.empty() ? pools_[kSystemCall] : *pools[below(std::ssize(pools))];
  if (pool.empty()) return std::nullopt;
  std::swap(pool[below(std::ssize(pool))], pool.back());
  last_pick_ = pool.back();
  pool.pop_back();
  if (has_streaks_) streak_left_ = below(kLongestStreak);
  return last_pick_;
}

std::optional<SiteKey> StallSampler::pick() {
  constexpr int64_t kMostArrivals = 32, kGapGrowth = kMillisecond / 4, kLastGrowth = 1000;
  const std::optional<SiteKey> key = take_from_pool();
  if (!key) return key;
  picked_at_ = now_;
  Site& site = sites_.at(*key);
  site.phase = Phase::picked;
  site.length = sample_length();
  // Only a count beyond the known one can show that a site is reached more often.
  site.arrivals_left = 1 + below(std::min(2 * int64_t{site.most_arrivals}, kMostArrivals));
  // The least gap grows, so that a long run's stalls still fit into a repro.
  const int64_t least_gap = kGapGrowth * std::min(++picks_, kLastGrowth);
  next_pick_ += below(2 * std::max(site.length.ns / 100 * gap_percent_, least_gap));
  return key;
}

std::optional<StallSampler::Sample> StallSampler::on_arrival(SiteKey key, bool is_quiet) {
  constexpr int64_t kLongestAdvance = 300 * kMillisecond;
  if (key.file != SiteKey::kSystemCalls && !watches(key)) return std::nullopt;
  Site& site = sites_[key];
  if (is_quiet) site.kind = kQuietCall;
  if (std::exchange(site.instant, instant_) != instant_) site.arrivals = 0;
  site.most_arrivals = std::max(site.most_arrivals, ++site.arrivals);
  if (!site.is_watched()) return std::nullopt;
  const Phase phase = site.phase;
  if (phase == Phase::picked && --site.arrivals_left > 0) return std::nullopt;
  site.phase = phase == Phase::unseen ? Phase::seen_once : Phase::pooled;
  (phase == Phase::unseen ? seen_once_ : pools_[site.kind]).push_back(key);
  if (phase == Phase::picked) return Sample{site.length, site.arrivals};
  // A burst of n new sites, as in a first election, gets about ln(n) stalls.
  if (below(2 + ++recent_discoveries_) != 0 || next_pick_ > now_ + kLongestAdvance)
    return std::nullopt;
  const Duration length = sample_length();
  next_pick_ += length.ns / 100 * gap_percent_;
  return Sample{length, site.arrivals};
}

}  // namespace ordain::runner
