#include "protocols/mapreduce/summary.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::mapreduce {
namespace {

char letter(const TaskStarted& started) {
  const bool map = started.kind == Kind::map;
  return started.reason == Reason::first ? (map ? 'm' : 'r') : (map ? 'M' : 'R');
}

}  // namespace

void JobSummary::on_fact(const FactEvent& event) {
  const Fact& fact = event.fact;
  now_ = event.time;
  if (fact.is<TaskStarted>()) {
    const auto started = fact.as<TaskStarted>();
    end(started.kind, started.task, started.worker, now_, true);
    open_[{started.kind, started.task, started.worker}] = timeline_.begin(
        started.worker, letter(started), now_, task_name(started.kind, started.task));
    attempts_.push_back(started);
  } else if (fact.is<AttemptGivenUp>()) {
    const auto ended = fact.as<AttemptGivenUp>();
    end(ended.kind, ended.task, ended.worker, now_, true);
  } else if (fact.is<MapCompleted>()) {
    const auto completed = fact.as<MapCompleted>();
    done(completed.round, Kind::map, completed.task, completed.worker, now_);
  } else if (fact.is<OutputCommitted>()) {
    const auto committed = fact.as<OutputCommitted>();
    done(committed.round, Kind::reduce, committed.task, committed.worker, now_);
  } else if (fact.is<RoundEnded>() || fact.is<MasterRecovered>()) {
    for (const auto& [name, work] : open_) timeline_.end(work, now_, true);
    open_.clear();
  } else if (fact.is<Shuffled>()) {
    shuffled_ += fact.as<Shuffled>().bytes;
    far_ += fact.as<Shuffled>().far;
  } else if (fact.is<CountersRead>()) {
    counted_ = fact.as<CountersRead>();
  }
}

void JobSummary::end(Kind kind, uint32_t task, NodeId worker, Time time, bool given_up) {
  const auto open = open_.find({kind, task, worker});
  if (open == open_.end()) return;
  timeline_.end(open->second, time, given_up);
  open_.erase(open);
}

void JobSummary::done(uint32_t round, Kind kind, uint32_t task, NodeId worker, Time time) {
  const auto open = open_.find({kind, task, worker});
  if (open != open_.end() && attempts_[open->second].reason == Reason::backup) ++helpful_;
  end(kind, task, worker, time, false);
  Last& last = last_[{round, kind}];
  last = {last.task == task ? last.before : last.time, time, task, worker};
}

std::string JobSummary::tasks() const {
  uint64_t maps = 0, local = 0, reduces = 0, again = 0, backups = 0;
  for (const TaskStarted& started : attempts_) {
    maps += started.kind == Kind::map;
    local += started.kind == Kind::map && started.local;
    reduces += started.kind == Kind::reduce;
    again += started.reason == Reason::again;
    backups += started.reason == Reason::backup;
  }
  std::string out = std::to_string(maps) + " map (" + std::to_string(local) + " data-local), " +
                    std::to_string(reduces) + " reduce";
  if (again > 0) out += "; " + std::to_string(again) + " re-executed";
  if (backups > 0) {
    out += "; " + std::to_string(backups) + (backups == 1 ? " backup" : " backups") +
           ", of which " + std::to_string(helpful_) + " finished first";
  }
  return out;
}

std::string JobSummary::counters() const {
  if (counted_.records == 0) return "";
  const auto amount = [](uint64_t n, const char* noun) {
    return std::to_string(n) + " " + noun + (n == 1 ? "" : "s");
  };
  std::string out = amount(counted_.records, "record") + ", " + amount(counted_.keys, "key") +
                    ", " + amount(counted_.lines, "line") + " of output";
  if (counted_.skipped > 0) out += "; bad records skipped: " + std::to_string(counted_.skipped);
  return out;
}

// Nobody can go on before the last one is done.
std::string JobSummary::waiting() const {
  std::string out;
  for (const auto& [name, last] : last_) {
    if (last.before == Time{}) continue;
    out += (out.empty() ? "" : "; ") + std::string("the last ") +
           std::string(enum_name(name.second)) + " task finished " +
           format_seconds((last.time - last.before).ns) + " after the others, on " +
           name_of(last.worker);
  }
  return out;
}

std::vector<SummaryLine> JobSummary::lines() const {
  if (attempts_.empty()) return {};
  const auto meaning = [](char kind) { return kind == 'm' ? "map task" : "reduce task"; };
  const std::string shuffle =
      size_text(shuffled_) + ", of which " + size_text(far_) + " between workers";
  return {{"workers", timeline_.picture(now_, "m map, r reduce, M R re-executed or backup"), true,
           timeline_.bars(now_, meaning, "re-executed or backup task")},
          {"attempts", tasks()},
          {"shuffle", shuffled_ == 0 ? "" : shuffle},
          {"stragglers", waiting()},
          {"counters", counters()}};
}

}  // namespace ordain::mapreduce
