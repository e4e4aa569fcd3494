// Explains a violation from the nodes' states. Facts carry only the hashes of a job's data.
#include "protocols/mapreduce/difference.h"
#include "protocols/mapreduce/master.h"
#include "protocols/mapreduce/properties.h"
#include "protocols/mapreduce/user_program.h"
#include "sim/check/by_node.h"
#include "sim/check/final_state.h"

namespace ordain::mapreduce {
namespace {

// Returns "" if a block of the task's file is not among `texts`.
std::string difference_of_file(const std::vector<File>& files,
                               const std::map<BlockId, Bytes>& texts, uint32_t task,
                               const Reference& expected) {
  if (task >= files.size() || task >= expected.outputs.size()) return "";
  std::string text;
  for (const Block& block : files[task]) {
    const auto found = texts.find(block.id);
    if (found == texts.end()) return "";
    text += found->second.view();
  }
  return difference_of_lines(text, expected.outputs[task]);
}

// Returns a completed map task that the attempt needs and whose worker cannot supply it.
std::string lost_map_output(const ReduceAttempt& attempt, const Master& master,
                            const FinalState& state) {
  for (uint32_t map = 0; map < master.maps.tasks.size(); ++map) {
    const Task& task = master.maps.tasks[map];
    if (task.status != Status::completed || attempt.pieces.contains(map)) continue;
    const auto* holder = state.find<Worker>(task.worker);
    if (holder != nullptr && holder->made.contains(map)) continue;
    return "the output of " + task_name(Kind::map, map) + ", which the master still expects on " +
           name_of(task.worker) + " although " + name_of(task.worker) +
           (holder == nullptr ? " is down" : " no longer has it");
  }
  return "";
}

std::string first_unfinished_task(const Master& master) {
  const Kind kind = master.maps.all_completed() ? Kind::reduce : Kind::map;
  const std::vector<Task>& tasks = (kind == Kind::map ? master.maps : master.reduces).tasks;
  for (uint32_t task = 0; task < tasks.size(); ++task) {
    if (tasks[task].status == Status::idle) return task_name(kind, task) + " waits for a worker";
    if (tasks[task].status == Status::in_progress)
      return "the master waits for the result of " + task_name(kind, task);
  }
  return "";
}

}  // namespace

std::string OutputEqualsReference::diagnose_violation(const FinalState& state) const {
  const auto users = state.nodes.running<UserProgram>();
  if (users.empty() || !wrong_task) return "";
  return difference_of_file(users[0].state.files, users[0].state.texts, *wrong_task, *expected);
}

std::string PartitionAgreement::diagnose_violation(const FinalState& state) const {
  const auto* master = state.find<Master>(kMaster);
  if (master == nullptr || !wrong_task) return "";
  for (const auto& worker : state.nodes.running<Worker>()) {
    const std::string lines =
        difference_of_file(master->files, worker.state.blocks, *wrong_task, *expected);
    if (!lines.empty()) return "output lines " + lines;
  }
  return "";
}

std::string CountersExact::diagnose_violation(const FinalState& state) const {
  const auto* master = state.find<Master>(kMaster);
  if (master == nullptr) return "";
  std::map<std::string, uint64_t> named = master->map_counters.named;
  for (const auto& [counter, count] : master->reduce_counters.named) named[counter] += count;
  const std::string task = first_unfinished_task(*master);
  return task.empty() ? difference_of_counts(named, expected->counters.named)
                      : "the job is not finished: " + task;
}

std::string JobEnds::diagnose_violation(const FinalState& state) const {
  const auto* master = state.find<Master>(kMaster);
  if (master == nullptr) return "the master is down";
  for (const auto& user : state.nodes.running<UserProgram>()) {
    if (user.state.reading.empty()) continue;
    return name_of(user.id) + " waits for block " +
           display_name(user.state.reading.open.begin()->first);
  }
  for (const auto& worker : state.nodes.running<Worker>()) {
    for (const auto& [number, attempt] : worker.state.reduces) {
      const std::string lost = lost_map_output(attempt, *master, state);
      if (lost.empty()) continue;
      return task_name(Kind::reduce, attempt.order.task) + " on " + name_of(worker.id) +
             " waits for " + lost;
    }
  }
  return first_unfinished_task(*master);
}

}  // namespace ordain::mapreduce
