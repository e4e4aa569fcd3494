#include "sim/fault/crash_points.h"

#include <algorithm>
#include <utility>

#include "sim/base/strings.h"
#include "sim/core/volatile_paths.h"

namespace ordain {
namespace {

constexpr size_t kLongestBurst = 32;

bool matches_call(const CrashPointPattern& pattern, const CrashPoint& point) {
  if (!pattern.file.empty() && pattern.file != point.file) return false;
  if (pattern.kept_pages ? point.write.size == 0 : pattern.tearable && !point.tearable)
    return false;
  if (!pattern.call) return !pattern.after_restart || !point.is_send();
  return pattern.call == CallKind::send ? point.is_send() : pattern.call == point.call;
}

bool is_sampled(const CrashPointPattern& pattern) {
  return !pattern.nth && !pattern.call && pattern.file.empty() && !pattern.tearable;
}

// A name with a counter or a random part is likely to differ in a shrunk run.
bool is_fixed_name(const std::string& file) {
  const auto has = [&](unsigned char low, unsigned char high) {
    return std::any_of(file.begin(), file.end(),
                       [&](unsigned char letter) { return letter >= low && letter <= high; });
  };
  return !has('0', '9') && !has(128, 255) && !(has('a', 'z') && has('A', 'Z'));
}

// A strike without a target can wait long at no cost. It counts its calls from the next rare one,
// such as the start of a compaction, whose node then enters its pattern.
bool awaits_rare_call(const CrashPoints::Wait& wait) {
  const CrashPointPattern& pattern = wait.pattern;
  return wait.targets.empty() && !pattern.node && !pattern.after_restart && is_sampled(pattern);
}

void cut_write(ReachedCall& call, uint32_t pages) {
  LongWrite& write = call.point.write;
  call.pattern.kept_pages = static_cast<uint32_t>(1 + (pages - 1) % write.boundaries());
  write.kept = write.bytes_in(*call.pattern.kept_pages);
}

}  // namespace

bool CrashPoints::await(StrikeId id, const CrashPointPattern& pattern, std::vector<NodeId> targets,
                        const Choices& choices, bool skips_shared_memory) {
  Wait wait{id, std::move(targets), pattern, pattern.nth.value_or(1)};
  wait.skips_shared_memory = skips_shared_memory && is_sampled(pattern);
  if (is_sampled(pattern)) sample_call(wait, choices);
  if (wait.calls_left == 0) return false;
  waits_.push_back(std::move(wait));
  return true;
}

// Of eight strikes, one waits for no call, three for one of the next calls, and four for a kind of
// call, so that rare kinds get their share. One of the four goes to sends during syncs, if any
// occur, because they can reveal unsynced data. In a recovery, early calls are the likeliest.
void CrashPoints::sample_call(Wait& wait, const Choices& choices) const {
  uint64_t ordinal = 0;
  const auto sample = [&](size_t bound) {
    return static_cast<uint32_t>(choose_between(
        FaultAspect::shape, 0, static_cast<int64_t>(bound) - 1, wait.id, choices, ordinal++));
  };
  const uint32_t way = sample(8);
  std::vector<CallKind> recurring;
  for (const auto& [kind, count] : counts_) {
    if (count > bursts_.size()) recurring.push_back(kind);
  }
  if (wait.pattern.after_restart) {
    wait.calls_left = 1 + sample(way < 3 ? 2 : way < 6 ? 4 : way < 7 ? 8 : kLongestBurst);
  } else if (wait.targets.empty()) {
    wait.calls_left = way < 2 ? 1 : 1 + sample(way < 5 ? 4 : 8);
  } else if (way == 0) {
    wait.calls_left = 0;
  } else if (way < 4 || recurring.empty()) {
    wait.calls_left = 1 + sample(8);
  } else {
    const bool prefers_send = way == 4 && recurring.back() == CallKind::send_during_sync;
    wait.pattern.call = prefers_send ? recurring.back() : recurring[sample(recurring.size())];
    wait.calls_left = way == 7 ? 2 : 1;
  }
}

std::vector<StrikeId> CrashPoints::on_call(NodeId node, const CrashPoint& point, Time now) {
  if (now.ns == 0) return {};  // nodes start before any fault is due
  std::vector<TimedCall>& burst = bursts_[node];
  if (point.starts_burst || burst.size() == kLongestBurst) burst.clear();
  burst.push_back({now, point});
  const uint64_t count = ++counts_[point.call];
  const uint64_t usual = std::max(counts_[CallKind::write], counts_[CallKind::sync]);
  const bool is_rare =
      4 * count <= usual && !point.is_send() && !burst.front().point.starts_recovery;
  std::vector<StrikeId> due;
  for (Wait& wait : waits_) {
    if (point.starts_recovery) wait.restarted.push_back(node);
    if (wait.skips_shared_memory && is_shared_memory_path(point.file)) continue;
    if (awaits_rare_call(wait)) {
      if (!is_rare) continue;
      wait.pattern.node = node;
    }
    const CrashPointPattern& pattern = wait.pattern;
    const bool is_watched =
        pattern.node ? pattern.node == node : wait.targets.empty() || is_listed(node, wait.targets);
    if (wait.reached || !is_watched) continue;
    if (pattern.after_restart && !is_listed(node, wait.restarted)) continue;
    // Only one fault can cut or tear a write, so the others wait for the next write.
    if (pattern.tearable && point.write.size > 0 && !due.empty()) continue;
    if (!matches_call(pattern, point) || --wait.calls_left > 0) continue;
    wait.reached = last_call(node);
    if (pattern.tearable) {  // in a shrunk run, another write may be the one that crosses a page
      CrashPointPattern& again = wait.reached->pattern;
      again = {.within = pattern.within, .tearable = true};
      if (pattern.kept_pages) cut_write(*wait.reached, *pattern.kept_pages);
      const auto nth = std::count_if(burst.begin(), burst.end(), [&](const TimedCall& call) {
        return matches_call(again, call.point);
      });
      if (nth > 1) again.nth = static_cast<uint32_t>(nth);
    }
    due.push_back(wait.id);
  }
  return due;
}

// Counts from the start of the burst, which keeps its shape when the run's timing changes.
ReachedCall CrashPoints::last_call(NodeId node) const {
  const std::vector<TimedCall>& burst = bursts_.at(node);
  const CrashPoint& point = burst.back().point;
  CrashPointPattern pattern{point.call, is_fixed_name(point.file) ? point.file : ""};
  const auto nth = std::count_if(burst.begin(), burst.end(), [&](const TimedCall& call) {
    return matches_call(pattern, call.point);
  });
  if (nth > 1) pattern.nth = static_cast<uint32_t>(nth);
  return {node, point, burst.front().time, std::move(pattern)};
}

std::optional<CrashPoints::Wait> CrashPoints::take(StrikeId id) {
  const auto found = std::find_if(waits_.begin(), waits_.end(), [&](const Wait& wait) {
    return wait.id.packed() == id.packed();
  });
  if (found == waits_.end()) return std::nullopt;
  Wait wait = std::move(*found);
  waits_.erase(found);
  return wait;
}

}  // namespace ordain
