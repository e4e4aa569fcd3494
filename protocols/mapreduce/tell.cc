#include "protocols/mapreduce/tell.h"

#include "protocols/mapreduce/facts.h"
#include "sim/check/by_node.h"

namespace ordain::mapreduce {
namespace {

std::string tell_started(const TaskStarted& started) {
  if (started.reason == Reason::first) return "";
  const std::string task = task_name(started.kind, started.task);
  return started.reason == Reason::backup
             ? "starts a backup of " + task + " on " + name_of(started.worker)
             : "re-executes " + task + " on " + name_of(started.worker);
}

std::string tell_lost(const WorkerLost& lost) {
  const std::string failed = "marks worker " + name_of(lost.worker) + " as failed";
  if (lost.outputs == 0) return failed;
  return failed + "; " + std::to_string(lost.outputs) +
         (lost.outputs == 1 ? " completed map task is lost" : " completed map tasks are lost");
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<TaskStarted>()) return tell_started(fact.as<TaskStarted>());
  if (fact.is<WorkerLost>()) return tell_lost(fact.as<WorkerLost>());
  if (fact.is<Halted>()) return describe_halt(fact.as<Halted>());
  if (fact.is<OutputCommitted>()) {
    const auto committed = fact.as<OutputCommitted>();
    return "commits the output of reduce task " + std::to_string(committed.task) + ": " +
           std::to_string(committed.bytes) + " bytes from " + name_of(committed.worker);
  }
  if (fact.is<RecordSkipped>()) {
    const auto skipped = fact.as<RecordSkipped>();
    return "skips bad record " + std::to_string(skipped.record) + " of " +
           task_name(skipped.kind, skipped.task);
  }
  if (fact.is<MasterRecovered>()) {
    const auto recovered = fact.as<MasterRecovered>();
    return "recovers from its checkpoint: " + std::to_string(recovered.maps) + " map and " +
           std::to_string(recovered.reduces) + " reduce tasks done";
  }
  if (fact.is<RoundEnded>()) {
    const auto ended = fact.as<RoundEnded>();
    if (ended.round + 1 == ended.of) return "completes the job: all output is committed";
    return "completes round " + std::to_string(ended.round + 1) + " of " + std::to_string(ended.of);
  }
  if (fact.is<CountersRead>()) {
    const auto read = fact.as<CountersRead>();
    return "reads the counters: records in " + std::to_string(read.records) + ", lines out " +
           std::to_string(read.lines);
  }
  return "";
}

}  // namespace ordain::mapreduce
