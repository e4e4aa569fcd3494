#include "protocols/mapreduce/tell.h"

#include "protocols/mapreduce/facts.h"
#include "sim/check/by_node.h"

namespace ordain::mapreduce {
namespace {

std::string task_name(Kind kind, uint32_t task) {
  return std::string(enum_name(kind)) + " task " + std::to_string(task);
}

std::string tell_started(const TaskStarted& started) {
  if (started.reason == Reason::first) return "";
  const std::string task = task_name(started.kind, started.task);
  return started.reason == Reason::backup
             ? "has " + name_of(started.worker) + " run " + task + " as well, which takes long"
             : "has " + name_of(started.worker) + " run " + task + " again";
}

std::string tell_lost(const WorkerLost& lost) {
  const std::string name = name_of(lost.worker);
  if (lost.outputs == 0) return "counts " + name + " as failed";
  return "counts " + name + " as failed, and " + std::to_string(lost.outputs) +
         (lost.outputs == 1 ? " finished map task" : " finished map tasks") + " with it";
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
    return "leaves out record " + std::to_string(skipped.record) + " of " +
           task_name(skipped.kind, skipped.task) + ", at which the user's code fails";
  }
  if (fact.is<MasterRecovered>()) {
    const auto recovered = fact.as<MasterRecovered>();
    return "goes on from its checkpoint: " + std::to_string(recovered.maps) + " map and " +
           std::to_string(recovered.reduces) + " reduce tasks are done";
  }
  if (fact.is<RoundEnded>()) {
    const auto ended = fact.as<RoundEnded>();
    if (ended.round + 1 == ended.of) return "has all output: the job is done";
    return "has all output of round " + std::to_string(ended.round + 1) + " of " +
           std::to_string(ended.of);
  }
  if (fact.is<CountersRead>()) {
    const auto read = fact.as<CountersRead>();
    return "learns that " + std::to_string(read.records) + " records gave " +
           std::to_string(read.lines) + " lines";
  }
  return "";
}

}  // namespace ordain::mapreduce
