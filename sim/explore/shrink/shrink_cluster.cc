#include "sim/explore/shrink/shrink_cluster.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "sim/explore/shrink/noise.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

Duration time_at(const Value& object, const char* key) {
  return duration_of(object.find(key)).value_or(Duration{});
}

// Clients may wait for their time limit before the final reads, so it moves too.
Value healing_at(Value tree, Duration time) {
  tree.set("duration", duration_value(time));
  return with_member(std::move(tree), "config", "faults_end", duration_value(time));
}

class ClusterShrinker {
 public:
  ClusterShrinker(const Judge& judge, ShrunkCluster start, const ShrinkOptions& options)
      : judge_(judge),
        options_(options),
        best_(std::move(start)),
        end_(std::chrono::steady_clock::now() + std::chrono::nanoseconds(options.time.ns)) {}

  ShrunkCluster shrink() {
    const std::vector<Value>& all = faults_of(best_.tree);
    const Duration first_fault = all.empty() ? Duration{} : time_at(all.front(), "at");
    // With other faults, the violation may come a little later.
    end_after_violation(seconds(2));
    if (const std::optional<Value> quiet = without_noise(best_.tree, noise_kinds())) {
      attempt("quiet network", *quiet);
    }
    drop_faults();
    start_faults_at(first_fault);
    end_with_faults();
    for (uint64_t n = 1; n <= 2 && n < number_at(best_.tree, "/clients/count", 1); ++n) {
      attempt("fewer clients", with_member(best_.tree, "clients", "count", count_value(n)));
    }
    end_after_violation({});
    return std::move(best_);
  }

 private:
  bool has_budget() {
    best_.in_budget = best_.in_budget && best_.replays < options_.max_replays &&
                      std::chrono::steady_clock::now() < end_;
    return best_.in_budget;
  }

  bool attempt(const char* pass, Value tree) {
    return !tried_.contains(write_value_inline(tree)) && has_budget() &&
           replay(pass, std::move(tree));
  }

  bool replay(const char* pass, Value tree) {
    if (options_.stop && options_.stop()) return best_.in_budget = false;
    tried_.insert(write_value_inline(tree));
    Trial trial = judge_.try_out(tree, ~uint64_t{0});
    if (trial.ending != Ending::invalid) ++best_.replays;
    if (trial.ending != Ending::same || trial.struck > best_.trial.struck) return false;
    best_.tree = std::move(tree);
    best_.trial = std::move(trial);
    if (options_.progress) options_.progress({pass, best_.replays, best_.trial.size});
    return true;
  }

  // This makes all further replays cheaper, so it is outside the budget.
  void end_after_violation(Duration slack) {
    const Time violated = best_.trial.violation.time;
    const Duration duration = time_at(best_.tree, "duration");
    if (violated.ns >= duration.ns) return;
    Value tree = ending_after(best_.tree, std::min(violated + slack, Time{duration.ns - ms}));
    std::vector<Value> faults = faults_of(tree);
    std::erase_if(faults,
                  [&](const Value& fault) { return time_at(fault, "at").ns > violated.ns; });
    tree = with_faults(std::move(tree), std::move(faults));
    if (write_value_inline(tree) != write_value_inline(best_.tree)) {
      replay("truncate", std::move(tree));
    }
  }

  // Most failures need one fault, and most often one of the last.
  void drop_faults() {
    constexpr size_t kMostTriedAlone = 6;
    const auto keep = [&](std::vector<Value> faults) {
      return attempt("drop faults", with_faults(best_.tree, std::move(faults)));
    };
    const std::vector<Value> all = faults_of(best_.tree);
    if (!all.empty()) keep({});
    for (size_t i = 0; i < std::min(all.size(), kMostTriedAlone); ++i) {
      if (faults_of(best_.tree).size() > 1) keep({all[all.size() - 1 - i]});
    }
    for (bool again = true; again;) {
      again = false;
      for (size_t chunk = faults_of(best_.tree).size() / 2; chunk > 0; chunk /= 2) {
        for (size_t first = 0; first + chunk <= faults_of(best_.tree).size();) {
          std::vector<Value> left = faults_of(best_.tree);
          const auto begin = left.begin() + static_cast<ptrdiff_t>(first);
          left.erase(begin, begin + static_cast<ptrdiff_t>(chunk));
          const bool dropped = keep(std::move(left));
          again = again || dropped;
          first += dropped ? 0 : chunk;
        }
      }
    }
    best_.minimal = best_.in_budget;
  }

  // The original run had a fault at `start`, so the servers were meant to be up by then.
  void start_faults_at(Duration start) {
    std::vector<Value> faults = faults_of(best_.tree);
    if (faults.empty()) return;
    const Duration shift = time_at(faults.front(), "at") - start;
    if (shift < seconds(1)) return;
    for (Value& fault : faults) {
      if (time_at(fault, "at") < shift) return;  // it waits for a fact
      fault.set("at", duration_value(time_at(fault, "at") - shift));
    }
    const Duration duration = time_at(best_.tree, "duration") - shift;
    Value tree = with_faults(best_.tree, std::move(faults));
    tree.set("duration", duration_value(duration));
    attempt("earlier", best_.trial.in_liveness ? healing_at(tree, duration) : tree);
  }

  // For a violation that only the final reads show.
  void end_with_faults() {
    const Duration duration = time_at(best_.tree, "duration");
    if (best_.trial.violation.time.ns < duration.ns) return;
    Duration end = faults_of(best_.tree).empty() ? duration / 4 : Duration{};
    for (const Value& fault : faults_of(best_.tree)) {
      end = std::max(end, time_at(fault, "at") + time_at(fault, "for"));
    }
    if (end + seconds(1) >= duration) return;
    attempt("truncate", healing_at(best_.tree, Duration{end.ns / ms * ms + ms}));
  }

  const Judge& judge_;
  const ShrinkOptions& options_;
  ShrunkCluster best_;
  std::chrono::steady_clock::time_point end_;
  std::set<std::string> tried_;
};

}  // namespace

ShrunkCluster shrink_cluster(const Judge& judge, ShrunkCluster start,
                             const ShrinkOptions& options) {
  return ClusterShrinker(judge, std::move(start), options).shrink();
}

}  // namespace ordain::shrinking
