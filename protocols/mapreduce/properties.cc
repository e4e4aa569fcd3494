#include "protocols/mapreduce/properties.h"

#include <algorithm>

#include "protocols/mapreduce/worker.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::mapreduce {
namespace {

std::string number(uint64_t value) { return std::to_string(value); }

std::string name_of_task(uint32_t round, uint32_t task) {
  return "reduce task " + number(task) + " of round " + number(round);
}

JobProgress::TaskKey key_of_task(uint32_t round, Kind kind, uint32_t task) {
  return {uint64_t{round} * 2 + (kind == Kind::reduce ? 1 : 0), task};
}

}  // namespace

void OutputEqualsReference::on(const OutputRead& read, const FactEvent& at, Report& report) {
  if (expected == nullptr) return;
  const std::vector<std::string>& outputs = expected->outputs;
  const std::string text = read.task < outputs.size() ? outputs[read.task] : "";
  if (hash_bytes(text.data(), text.size()) == read.hash) return;
  if (!wrong_task) wrong_task = read.task;
  report.violated(name(),
                  part_name(read.task) + " (" + number(read.bytes) +
                      " bytes) differs from the sequential output (" + number(text.size()) +
                      " bytes)",
                  at);
}

void OneCommitATask::on(const OutputCommitted& committed, const FactEvent& at, Report& report) {
  const auto [first, fresh] =
      commits.emplace(std::pair{committed.round, committed.task}, committed.worker);
  if (fresh) return;
  report.violated(name(),
                  "the output of " + name_of_task(committed.round, committed.task) +
                      " is committed twice, from attempts on " + name_of(first->second) +
                      " and on " + name_of(committed.worker),
                  at);
}

// A master that crashes may have written down what it then could not tell any more: such a round
// cannot be judged here.
void RecordsConserved::on(const RoundEnded& ended, const FactEvent& at, Report& report) {
  struct Told {
    uint64_t sum = 0;
    uint32_t tasks = 0;
  };
  const auto told = [&](const std::map<std::pair<uint32_t, uint32_t>, uint64_t>& all) {
    Told out;
    for (auto each = all.lower_bound({ended.round, 0});
         each != all.end() && each->first.first == ended.round; ++each) {
      out.sum += each->second;
      ++out.tasks;
    }
    return out;
  };
  const Told in = told(made), out = told(given);
  if (in.sum == out.sum || in.tasks < ended.maps || out.tasks < ended.reduces) return;
  report.violated(
      name(), "in round " + number(ended.round) + " the reduce input differs from the map output",
      at);
}

void PartitionAgreement::on(const OutputCommitted& committed, const FactEvent& at, Report& report) {
  if (expected == nullptr) return;
  const std::vector<uint64_t>& keys = expected->keys.at(committed.round);
  if (committed.task < keys.size() && keys[committed.task] == committed.keys) return;
  if (!wrong_task && committed.round + 1 == expected->keys.size()) wrong_task = committed.task;
  report.violated(name(),
                  name_of_task(committed.round, committed.task) +
                      " did not receive exactly the keys of its partition",
                  at);
}

void CountersExact::on(const CountersRead& read, const FactEvent& at, Report& report) {
  if (expected == nullptr) return;
  const Counters& right = expected->counters;
  const auto check = [&](std::string_view what, uint64_t counted, uint64_t there_were) {
    if (counted == there_were) return;
    report.violated(name(),
                    number(counted) + " " + std::string(what) +
                        " were counted, but a sequential run counts " + number(there_were),
                    at, what);
  };
  check("records", read.records, right.records);
  check("bad records", read.skipped, right.skipped);
  check("keys", read.keys, right.keys);
  check("lines", read.lines, right.lines);
  if (read.named != hash_of(right.named))
    report.violated(name(), "the user-defined counters are wrong", at, "named");
}

void EndsInTime::on(const WorkerLost& lost, const FactEvent&, Report&) {
  if (within.ns == 0) return;
  ++failures;
  lost_outputs += lost.outputs;
}

void EndsInTime::on(const CopyReplaced&, const FactEvent&, Report&) {
  if (within.ns > 0) ++copies;
}

void EndsInTime::on(const RoundEnded& ended, const FactEvent& at, Report& report) {
  if (within.ns == 0 || ended.round + 1 < ended.of || at.time.ns <= within.ns) return;
  const auto counted = [](uint64_t n, const char* unit) {
    return number(n) + " " + unit + (n == 1 ? "" : "s");
  };
  std::string extra;
  if (copies > 0) extra = "; re-replication sent " + counted(copies, "block") + " over the network";
  if (failures > 0) {
    extra += "; the master marked a worker as failed " + counted(failures, "time") +
             ", and so lost " + counted(lost_outputs, "completed map task");
  }
  report.violated(name(),
                  "the job took " + format_seconds(at.time.ns) + "; the limit is " +
                      format_duration(within) + extra,
                  at);
}

void JobEnds::on(const OutputCommitted& committed, const FactEvent& at, Report&) {
  ++commits;
  tasks.on_finished(key_of_task(committed.round, Kind::reduce, committed.task), at.time);
}

void JobEnds::on(const TaskStarted& started, const FactEvent& at, Report&) {
  if (started.reason == Reason::backup) return tasks.on_activity(at.time);
  tasks.on_started(key_of_task(started.round, started.kind, started.task), at.time);
  if (started.kind == Kind::map) open_maps.insert(started.task);
}

void JobEnds::on(const MapCompleted& completed, const FactEvent& at, Report&) {
  tasks.on_finished(key_of_task(completed.round, Kind::map, completed.task), at.time);
  open_maps.erase(completed.task);
}

void JobEnds::on(const RoundEnded& ended, const FactEvent& at, Report&) {
  tasks.on_advance(hash_of(ended), at.time);
  open_maps.clear();
  last_round_ended = ended.round + 1 == ended.of;
}

void JobEnds::on(const Computing& computing, const FactEvent& at, Report&) {
  tasks.on_computing(key_of_task(computing.round, computing.kind, computing.task), at.time);
}

void JobEnds::on(const Halted&, const FactEvent& at, Report&) {
  halted.insert(at.node);
  excused = !healed.empty() && !core_suffices(healed);
}

void JobEnds::watch(const PendingWork& work) {
  tasks.watch(work, static_cast<uint8_t>(WorkerTimer::work),
              static_cast<uint8_t>(WorkerTimer::read));
}

void JobEnds::on_heal(const std::vector<NodeId>& core) {
  tasks.on_heal();
  healed = core;
  excused = !halted.empty() && !core_suffices(healed);
}

bool JobEnds::core_suffices(const std::vector<NodeId>& core) const {
  const auto is_in = [&](NodeId node) {
    return halted.count(node) == 0 && std::find(core.begin(), core.end(), node) != core.end();
  };
  const auto is_worker = [&](NodeId node) {
    return node != kMaster && node.value <= config.workers && halted.count(node) == 0;
  };
  if (!is_in(kMaster) || std::none_of(core.begin(), core.end(), is_worker)) return false;
  for (uint64_t block = 0; block < config.plan->blocks.size(); ++block) {
    uint32_t copy = 0;
    while (copy < config.copies() && !is_in(config.holder(block, copy))) ++copy;
    if (copy == config.copies()) return false;
  }
  return std::all_of(holders.begin(), holders.end(), [&](const auto& block) {
    return std::any_of(block.second.begin(), block.second.end(), is_in);
  });
}

std::string JobEnds::pending() const {
  if (reached()) return "";
  return "the job's output; reduce tasks committed: " + number(commits);
}

std::string JobEnds::pending_signature() const {
  if (tasks.repeats_tasks()) return "livelock";
  if (last_round_ended) return "reading_output";
  return open_maps.empty() ? "reduce_phase" : "map_phase";
}

}  // namespace ordain::mapreduce
