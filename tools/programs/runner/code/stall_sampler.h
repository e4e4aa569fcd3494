// Chooses the sites and lengths of sampled stalls. It makes no system call.
//
// The first two arrivals at each instruction are watched, and may stall, so code that runs rarely
// gets its share. The site then joins a pool, as each system call does. From time to time, a site
// of the pool is picked, and watched until a thread stalls there. Hot code thus costs no more than
// cold code. The seed also chooses the run's kinds of site, its lengths and its intensity.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "sim/core/stall.h"
#include "tools/programs/runner/code/sites.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {

struct SiteKey {
  static constexpr size_t kSystemCalls = SIZE_MAX;
  friend auto operator<=>(const SiteKey&, const SiteKey&) = default;

  size_t file = kSystemCalls;
  uint64_t offset = 0;  // or the call's number
};

class StallSampler {
 public:
  struct Sample {
    Duration length;
    uint32_t nth = 1;  // of the arrivals at this instant
  };

  // The programs of a run have the same request, and each has its own `salt`.
  StallSampler(const StallRequest& request, uint64_t salt, int64_t now);

  uint64_t request() const { return request_.id; }
  bool uses_code() const { return kinds_ >= 1U << kLock; }
  bool watches(SiteKey key) const;

  // These two return the sites that are watched from now on. A site is watched for whole instants,
  // so that a request for one site counts the same arrivals.
  std::vector<SiteKey> add_file(size_t file, const CodeSites& sites, bool is_library);
  std::vector<SiteKey> begin_instant(int64_t now);

  std::optional<Sample> on_arrival(SiteKey key, bool is_quiet);

 private:
  // The scheduler never switches threads at a quiet call, so these have a pool of their own.
  enum Kind : uint8_t { kSystemCall, kQuietCall, kLock, kOtherCall, kKinds };
  enum class Phase : uint8_t { unseen, seen_once, watched_again, pooled, picked };

  struct Site {
    bool is_watched() const { return phase != Phase::seen_once && phase != Phase::pooled; }

    Kind kind = kSystemCall;
    Phase phase = Phase::unseen;
    uint32_t arrivals = 0, most_arrivals = 1;  // in one instant
    uint64_t instant = 0;                      // of the last arrival
    uint32_t arrivals_left = 0;                // these two are for a picked site
    Duration length{};
  };

  int64_t below(int64_t bound) { return static_cast<int64_t>(random_.next() >> 1) % bound; }
  Duration sample_length();
  std::optional<SiteKey> take_from_pool();
  std::optional<SiteKey> pick();

  StallRequest request_;
  SplitMix random_;
  unsigned kinds_ = 0;       // a bit for each Kind
  int64_t gap_percent_ = 0;  // of a stall's length, until the next pick
  std::map<SiteKey, Site> sites_;
  std::array<std::vector<SiteKey>, kKinds> pools_;
  std::vector<SiteKey> seen_once_;
  int64_t began_, now_, next_pick_, next_survey_;
  int64_t picks_ = 0, libraries_ = 0, recent_discoveries_ = 0;
  uint64_t instant_ = 0;
  bool has_streaks_ = false;
  SiteKey last_pick_;
  int64_t picked_at_ = 0, streak_left_ = 0;
};

}  // namespace ordain::runner
