#include "protocols/rdd/tell.h"

#include "protocols/rdd/facts.h"
#include "sim/check/by_node.h"

namespace ordain::rdd {
namespace {

std::string partition_name(uint32_t stage, uint32_t partition) {
  return "partition " + std::to_string(partition) + " of stage " + std::to_string(stage);
}

std::string tell_started(const TaskStarted& started) {
  const std::string what = partition_name(started.stage, started.partition);
  if (started.reason == Reason::again)
    return "has " + name_of(started.executor) + " make " + what + " again";
  if (started.reason == Reason::speculative)
    return "has " + name_of(started.executor) + " make " + what + " as well, which takes long";
  return "";
}

std::string tell_lost(const ExecutorLost& lost) {
  std::string out = "counts " + name_of(lost.executor) + " as lost";
  if (lost.outputs > 0)
    out += ", and with it the output of " + std::to_string(lost.outputs) +
           (lost.outputs == 1 ? " task" : " tasks");
  if (lost.kept > 0)
    out += (lost.outputs > 0 ? " and " : ", and with it ") + std::to_string(lost.kept) +
           (lost.kept == 1 ? " persistent partition" : " persistent partitions");
  return out;
}

std::string tell_ended(const JobEnded& ended) {
  if (ended.kind == ActionKind::checkpoint) return "";  // what follows from it is told
  if (ended.kind == ActionKind::sample_keys) return "has seen which keys there are to sort by";
  const bool saved = ended.kind == ActionKind::save;
  const std::string result = "has the result of job " + std::to_string(ended.action) + ": ";
  if (ended.elements == 1 && ended.number > 0 && !saved)
    return result + std::to_string(ended.number);
  const uint64_t elements = saved ? ended.number : ended.elements;
  return result + std::to_string(elements) + (elements == 1 ? " element" : " elements") +
         (saved ? ", in files" : "");
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<TaskStarted>()) return tell_started(fact.as<TaskStarted>());
  if (fact.is<ExecutorLost>()) return tell_lost(fact.as<ExecutorLost>());
  if (fact.is<JobEnded>()) return tell_ended(fact.as<JobEnded>());
  if (fact.is<Halted>()) return mapreduce::describe_halt(fact.as<Halted>());
  if (fact.is<ExclusionChanged>()) {
    const auto changed = fact.as<ExclusionChanged>();
    return changed.excluded ? "excludes " + name_of(changed.executor) +
                                  ": fetches between it and other executors time out"
                            : "no longer excludes " + name_of(changed.executor);
  }
  if (fact.is<DataLimitExceeded>())
    return "abandons stage " + std::to_string(fact.as<DataLimitExceeded>().stage) +
           ", which produces too much data";
  if (fact.is<FetchFailed>()) {
    const auto failed = fact.as<FetchFailed>();
    return "hears that " + name_of(failed.executor) + " cannot get what it needs for " +
           partition_name(failed.stage, failed.partition);
  }
  if (fact.is<StageRolledBack>())
    return "has all of stage " + std::to_string(fact.as<StageRolledBack>().stage) +
           " made again: what it read cannot be made as it was";
  if (fact.is<LineageCut>())
    return "forgets what dataset " + std::to_string(fact.as<LineageCut>().dataset) +
           " was made from, and goes by its checkpoint";
  if (fact.is<ProgramStarted>() && fact.as<ProgramStarted>().life > 1)
    return "begins the program anew";
  if (fact.is<ProgramEnded>()) return "has all results: the program is done";
  return "";
}

}  // namespace ordain::rdd
