// The counter workloads: Jepsen's counter, whose reads are up to date, and Maelstrom's g-counter
// and pn-counter, whose reads converge.
#include <algorithm>
#include <limits>
#include <map>

#include "sim/base/int128.h"
#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

constexpr uint64_t kMostRangeSteps = 5'000'000;  // for the subset sums of one counter

// Beyond 64 bits the sign is what matters.
std::string decimal(int128 n) {
  constexpr int64_t kMost = std::numeric_limits<int64_t>::max();
  if (n > kMost) return "more than " + std::to_string(kMost);
  if (n < -int128{kMost}) return "less than -" + std::to_string(kMost);
  return std::to_string(static_cast<int64_t>(n));
}

int128 amount_of(const Operation& op) {
  const int128 amount = op.argument.is_nil() ? 1 : op.argument.number();
  return verb_of(op.f) == Verb::Decrement ? -amount : amount;
}

std::vector<uint32_t> counter_updates(const ObjectCheck& check) {
  check.expect_verbs(
      {Verb::Read, Verb::Add, Verb::Increment, Verb::Decrement, Verb::AddAndGet, Verb::GetAndAdd});
  std::vector<uint32_t> updates;
  for (const uint32_t i : check.operations()) {
    const Operation& op = check.op(i);
    const bool reads = verb_of(op.f) == Verb::Read;
    const Value& number = reads ? op.result : op.argument;
    if (!number.is_int() && !number.is_nil())
      check.refuse(i, "a counter's values must be integers, got " + number.edn());
    if (!reads) updates.push_back(i);
  }
  return updates;
}

// Sums of the amounts that were added before a position of the history.
class RunningSum {
 public:
  void add(uint32_t position, int128 amount) { points_.emplace_back(position, amount); }
  void finish() {
    std::sort(points_.begin(), points_.end());
    for (size_t i = 1; i < points_.size(); ++i) points_[i].second += points_[i - 1].second;
  }
  int128 before(uint32_t position) const {
    const auto end = std::partition_point(
        points_.begin(), points_.end(), [&](const auto& point) { return point.first < position; });
    return end == points_.begin() ? 0 : (end - 1)->second;
  }

 private:
  std::vector<std::pair<uint32_t, int128>> points_;
};

struct Range {
  int128 least;
  int128 most;
};

// The values that a counter can have during an operation: every update that was acknowledged before
// counts, and every other one that was invoked before its end may count.
class CounterBounds {
 public:
  CounterBounds(const ObjectCheck& check, const std::vector<uint32_t>& updates)
      : initial_(check.initial().number()) {
    for (const uint32_t i : updates) {
      const int128 amount = amount_of(check.op(i));
      (amount < 0 ? invoked_down_ : invoked_up_).add(check.op(i).invoke, amount);
      (amount < 0 ? done_down_ : done_up_).add(check.op(i).complete, amount);
    }
    for (RunningSum* sum : {&invoked_down_, &invoked_up_, &done_down_, &done_up_}) sum->finish();
  }

  Range during(const Operation& op) const {
    return {initial_ + done_up_.before(op.invoke) + invoked_down_.before(op.complete),
            initial_ + done_down_.before(op.invoke) + invoked_up_.before(op.complete)};
  }

 private:
  int128 initial_;
  RunningSum invoked_down_, invoked_up_, done_down_, done_up_;
};

// Returns whether the result is in the range, and reports a violation if not.
bool check_range(ObjectCheck& check, uint32_t i, const Range& range) {
  check.count_observation();
  const int64_t got = check.op(i).result.number();
  if (got >= range.least && got <= range.most) return true;
  const std::string possible =
      range.least == range.most ? "only " + decimal(range.least)
                                : "between " + decimal(range.least) + " and " + decimal(range.most);
  const int128 bound =
      std::clamp<int128>(got < range.least ? range.least : range.most, INT64_MIN, INT64_MAX);
  check.violation("out of bounds", {i}, check.describe(i) + ": " + possible + " was possible",
                  Value(static_cast<int64_t>(bound)));
  return false;
}

// Returns the sums of all subsets of the positive amounts as sorted, disjoint ranges; nullopt when
// `steps` exceeds its limit.
std::optional<std::vector<Range>> subset_sums(std::vector<int128> amounts, uint64_t& steps) {
  std::sort(amounts.begin(), amounts.end());  // small amounts first keep the ranges few
  std::vector<Range> sums = {{0, 0}};
  for (const int128 amount : amounts) {
    const size_t count = sums.size();
    steps += 2 * count;
    if (steps > kMostRangeSteps) return std::nullopt;
    std::vector<Range> all = sums;
    all.reserve(2 * count);
    for (const Range& range : sums) all.push_back({range.least + amount, range.most + amount});
    std::inplace_merge(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(count), all.end(),
                       [](const Range& a, const Range& b) { return a.least < b.least; });
    sums.clear();
    for (const Range& range : all) {
      if (sums.empty() || range.least > sums.back().most + 1) sums.push_back(range);
      sums.back().most = std::max(sums.back().most, range.most);
    }
  }
  return sums;
}

// Returns the reads marked :final?. A record without such marks, as history.txt is, has its final
// reads where a process ends with a read that began after the last update.
std::vector<uint32_t> final_reads(const ObjectCheck& check) {
  const bool marked = check.has_final_marks();
  std::map<int64_t, uint32_t> last_of_process;
  for (const uint32_t i : check.operations()) last_of_process[check.op(i).process] = i;
  const uint32_t quiet = check.end_of_updates();
  std::vector<uint32_t> out;
  for (const uint32_t i : check.reads()) {
    const Operation& op = check.op(i);
    if (marked ? op.is_final : op.invoke >= quiet && last_of_process[op.process] == i)
      out.push_back(i);
  }
  return out;
}

}  // namespace

void check_counter(ObjectCheck& check) {
  const std::vector<uint32_t> updates = counter_updates(check);
  const CounterBounds bounds(check, updates);
  for (const uint32_t i : check.reads()) check_range(check, i, bounds.during(check.op(i)));
  for (const uint32_t i : updates) {
    const Operation& op = check.op(i);
    const Verb verb = verb_of(op.f);
    if ((verb != Verb::AddAndGet && verb != Verb::GetAndAdd) || !op.result.is_int()) continue;
    // The update's own amount is not optional: the new value has it, and the previous one does not.
    const int128 amount = amount_of(op), shift = verb == Verb::AddAndGet ? amount : 0;
    Range range = bounds.during(op);
    (amount < 0 ? range.least : range.most) -= amount;
    check_range(check, i, {range.least + shift, range.most + shift});
  }
}

void check_eventual_counter(ObjectCheck& check) {
  const std::vector<uint32_t> updates = counter_updates(check);
  for (const uint32_t i : updates)
    if (check.workload() == Workload::GCounter && amount_of(check.op(i)) < 0)
      check.refuse(i, "a g-counter cannot decrease; use pn-counter");
  const std::vector<uint32_t> reads = final_reads(check);
  if (reads.empty())
    return check.undecided_without_read("no final read completed, and other reads may be stale");
  const CounterBounds bounds(check, updates);
  uint64_t steps = 0;
  std::optional<std::vector<int128>> previous;
  std::optional<std::vector<Range>> sums;
  for (const uint32_t i : reads) {
    const Operation& read = check.op(i);
    const Range range = bounds.during(read);
    if (!check_range(check, i, range)) continue;
    // From the least value, leaving out a decrement adds its magnitude.
    const int128 excess = read.result.number() - range.least;
    if (excess == 0 || read.result.number() == range.most) continue;
    std::vector<int128> optional;
    for (const uint32_t u : updates) {
      const Operation& update = check.op(u);
      if (update.complete > read.invoke && update.invoke < read.complete)
        optional.push_back(std::max(amount_of(update), -amount_of(update)));
    }
    if (previous != optional) sums = subset_sums(optional, steps);
    previous = std::move(optional);
    const auto has_excess = [&](const Range& sum) {
      return sum.least <= excess && excess <= sum.most;
    };
    if (!sums) {
      check.undecided(
          check.describe(i) +
          " is within its bounds, but the indeterminate updates have too many sums to try");
    } else if (std::none_of(sums->begin(), sums->end(), has_excess)) {
      check.violation(
          "impossible sum", {i},
          check.describe(i) + ": no subset of the indeterminate updates gives this value");
    }
  }
}

}  // namespace ordain::check::workload
