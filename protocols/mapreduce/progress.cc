#include "protocols/mapreduce/progress.h"

#include <algorithm>

#include "protocols/mapreduce/files/requests.h"
#include "sim/base/int128.h"
#include "sim/base/text.h"
#include "sim/world/world.h"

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
void JobProgress::watch(const World& world, uint8_t work_timer, uint8_t read_timer) {
  const auto is_work = [&](const World::Enabled& event) {
    const bool is_timer = event.kind == PendingKind::timer;
    if (is_timer && event.timer == work_timer) return true;
    const bool is_transfer = (is_timer && event.timer == read_timer) ||
                             event.kind == PendingKind::message ||
                             event.kind == PendingKind::disk_write;
    return is_transfer && event.time - world.now() > ping_;
  };
  const std::vector<World::Enabled> events = world.enabled();
  if (std::any_of(events.begin(), events.end(), is_work)) {
    idle_since_.reset();
  } else if (!idle_since_) {
    idle_since_ = world.now();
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
