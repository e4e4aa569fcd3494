// Distinguishes a job that only needs more time from one that hangs or livelocks. Workers report
// long activities with a fact about once a second, and a job's liveness goal passes the facts about
// tasks to a JobProgress. MapReduce and RDD both use it.
//
// A worker that hangs may repeat such a fact for ever. Activity is therefore progress only while
// tasks start or finish, or while a processor, a disk or a link is busy.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "protocols/mapreduce/display.h"
#include "sim/base/describe.h"
#include "sim/base/time.h"
#include "sim/check/work_watcher.h"
#include "sim/core/fact_meaning.h"

namespace ordain::mapreduce {

// Fact: a worker is reading or sending data that another node, or one of its own tasks, requested.
struct Serving {
  uint64_t bytes = 0;
  BOOST_DESCRIBE_CLASS(Serving, (), (bytes), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "is serving {bytes} bytes",
                                        .kind = FactKind::bookkeeping};
};

// Limits a worker's activity facts to one a second, so that short tasks report none.
struct ActivityThrottle {
  static constexpr Duration kInterval = seconds(1);

  LocalTime last;
  BOOST_DESCRIBE_CLASS(ActivityThrottle, (), (last), (), ())

  // Returns whether a fact is due, and if so starts the next interval. The clock may jump back.
  bool due(LocalTime now) {
    if (now >= last && now - last < kInterval) return false;
    last = now;
    return true;
  }
};

class JobProgress {
 public:
  using TaskKey = std::pair<uint64_t, uint32_t>;  // the stage or phase, and the task within it

  // `waits`: the timeouts that a healthy job may sit out. Requests are retried in rounds of `ping`,
  // with each of `copies` holders in turn.
  JobProgress(Duration waits, Duration ping, uint32_t copies);

  void on_heal() { healed_ = true; }
  void on_activity(Time now) { last_activity_ = now; }
  // Not for backup tasks.
  void on_started(const TaskKey& task, Time now);
  void on_computing(const TaskKey& task, Time now);
  void on_finished(const TaskKey& task, Time now);
  // Records a step that is never repeated, such as the first completion of a task.
  void on_advance(Time now);
  // The same for a step that a faulty master may repeat. `step` is a hash of its fact.
  void on_advance(uint64_t step, Time now);
  // The workers' timers with these names wait for a processor and for a disk.
  void watch(const PendingWork& work, uint8_t work_timer, uint8_t read_timer);
  // The job starts from the beginning.
  void on_restart() { finished_.clear(); }

  // Whether, since healing, a task was started again and again while the job did not advance.
  bool repeats_tasks() const;
  // Returns the result of Property::progress().
  std::string evidence(Time now) const;

 private:
  Duration longest_idle_;  // of a healthy job
  Duration ping_;
  bool healed_ = false;
  std::set<TaskKey> finished_;          // at least once
  std::map<TaskKey, uint32_t> starts_;  // since healing and since the last advance
  std::optional<Time> last_activity_;
  Time last_advance_;
  std::set<uint64_t> steps_;        // since healing
  std::optional<Time> idle_since_;  // no task has started or finished, and nothing was busy
};

}  // namespace ordain::mapreduce
