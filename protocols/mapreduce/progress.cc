#include "protocols/mapreduce/progress.h"

#include <algorithm>

#include "protocols/mapreduce/files/requests.h"
#include "sim/base/int128.h"
#include "sim/base/text.h"

namespace ordain::mapreduce {
namespace {

// A healthy job starts a task up to three times after healing: on a worker that healing has
// stopped, and twice to confirm a bad record.
constexpr uint32_t kStartsOfLivelock = 4;

Duration longest_idle(Duration waits, Duration ping, uint32_t copies) {
  const int128 retries = int128{ping.ns} * (int128{Requests<uint64_t>::kSeldom} * copies + 2);
  const int128 all = retries + waits.ns + ActivityThrottle::kInterval.ns;
  return {static_cast<int64_t>(std::min<int128>(all, kForever.ns))};
}

}  // namespace

JobProgress::JobProgress(Duration waits, Duration ping, uint32_t copies)
    : longest_idle_(longest_idle(waits, ping, copies)), ping_(ping) {}

void JobProgress::on_started(const TaskKey& task, Time now) {
  on_activity(now);
  idle_since_.reset();
  if (healed_) ++starts_[task];
}

// A long task that has been neither finished nor restarted advances the job, even while another
// worker keeps failing.
void JobProgress::on_computing(const TaskKey& task, Time now) {
  on_activity(now);
  const auto starts = starts_.find(task);
  if (finished_.count(task) == 0 && (starts == starts_.end() || starts->second == 1))
    last_advance_ = now;
}

void JobProgress::on_finished(const TaskKey& task, Time now) {
  on_activity(now);
  idle_since_.reset();
  if (finished_.insert(task).second) on_advance(now);
}

void JobProgress::on_advance(Time now) {
  on_activity(now);
  last_advance_ = now;
  idle_since_.reset();
  starts_.clear();
}

void JobProgress::on_advance(uint64_t step, Time now) {
  if (!healed_ || steps_.insert(step).second) on_advance(now);
}

// A transfer that ends within one ping does not explain why a request is repeated.
void JobProgress::watch(const PendingWork& work, uint8_t work_timer, uint8_t read_timer) {
  const auto read = work.timers.find(read_timer);
  if (work.timers.contains(work_timer) || work.transfers - work.now > ping_ ||
      (read != work.timers.end() && read->second - work.now > ping_)) {
    idle_since_.reset();
  } else if (!idle_since_) {
    idle_since_ = work.now;
  }
}

bool JobProgress::repeats_tasks() const {
  return std::any_of(starts_.begin(), starts_.end(),
                     [](const auto& entry) { return entry.second >= kStartsOfLivelock; });
}

std::string JobProgress::evidence(Time now) const {
  if (!last_activity_ || now - *last_activity_ > longest_idle_) return "";
  if (idle_since_ && now - *idle_since_ > longest_idle_) return "";
  if (repeats_tasks() && now - last_advance_ > longest_idle_) return "";
  return std::to_string(finished_.size()) + (finished_.size() == 1 ? " task has" : " tasks have") +
         " finished, and the job was last active " + format_seconds((now - *last_activity_).ns) +
         " ago";
}

}  // namespace ordain::mapreduce
