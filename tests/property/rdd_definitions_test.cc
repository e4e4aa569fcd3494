// The results and lost partitions of RDD programs, defined over states and disks.
#include <gtest/gtest.h>

#include <sstream>

#include "protocols/rdd/executor.h"
#include "protocols/rdd/result_lines.h"
#include "sim/core/job_result.h"
#include "tests/property/definitions.h"

namespace ordain::rdd {
namespace {

using test::node_if;
using test::payload_if;
using test::RecordedStep;
using test::RunState;

// Many jobs finish only after healing.
void expect_defined_by(const std::string& property, const test::Definition& definition) {
  test::expect_agreement({"rdd", property, definition, {}, /*runs_liveness_phase=*/true});
}

using Output = std::pair<uint32_t, uint32_t>;  // a stage and a partition

// One step of the driver.
struct Transition {
  const Driver& before;
  const Driver& after;
  const std::vector<TaskResult>& results;  // that it has received
  const Config& config;
  const World& world;

  bool was_running(uint64_t attempt) const {
    for (const Seat& seat : before.seats) {
      for (const RunningTask& task : seat.attempts) {
        if (task.order.attempt == attempt) return true;
      }
    }
    return false;
  }
  std::vector<Output> started() const {
    std::vector<Output> out;
    for (const Seat& seat : after.seats) {
      for (const RunningTask& task : seat.attempts) {
        if (!was_running(task.order.attempt))
          out.emplace_back(task.order.stage, task.order.partition);
      }
    }
    return out;
  }
  bool commits(const TaskOrder& order) const {
    const auto has_output = [&](const Driver& driver) {
      const mapreduce::Task& task = driver.stages[order.stage].tasks[order.partition];
      return task.status == mapreduce::Status::completed && task.done_by == order.attempt;
    };
    return has_output(after) && !has_output(before);
  }
  NodeId worker(const TaskOrder& order) const {
    return after.stages[order.stage].tasks[order.partition].worker;
  }
  bool loses(NodeId executor) const {
    const Seat& old = before.seats[executor.value - 1];
    const Seat& now = after.seats[executor.value - 1];
    return (now.lost && !old.lost) || (old.life > 0 && now.life > old.life);
  }
};

// A restarted driver starts the program again, so the rule starts again too.
struct EachTransition {
  std::function<bool(const Transition&)> fresh;
  std::function<bool(const Transition&)> holds{};
  std::shared_ptr<const Driver> before{};

  std::string operator()(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      if (step.node != kDriver) continue;
      const auto after = std::make_shared<const Driver>(*node_if<Driver>(state.world, kDriver));
      if (step.is_start) {
        holds = fresh;
        before = after;
      }
      const auto* report = payload_if<ExecutorReport>(step.received);
      const auto results = report != nullptr ? report->results : std::vector<TaskResult>{};
      if (!holds({*before, *after, results, state.config<Config>(), state.world}))
        return "violated";
      before = after;
    }
    return "";
  }
};

std::vector<std::string> lines_in(std::string_view text, bool is_ordered) {
  std::vector<std::string> out;
  std::istringstream in{std::string(text)};
  for (std::string line; std::getline(in, line);) out.push_back(line);
  if (!is_ordered) std::ranges::sort(out);
  return out;
}

bool has_result(const Driver& driver, uint32_t action) {
  const auto is_awaited = [&](const BlockId& file) { return driver.reading.open.contains(file); };
  return driver.done.contains(action) && std::ranges::none_of(driver.files.at(action), is_awaited);
}

// The files that the user gets have the lines of serial evaluation.
bool result_equals_serial(const Transition& step) {
  const Program& program = *step.config.plan;
  for (const uint32_t number : step.after.done) {
    const Action& action = program.actions[number];
    if (!step.config.expected || has_result(step.before, number) || !has_result(step.after, number))
      continue;
    if (action.kind == ActionKind::checkpoint || action.kind == ActionKind::sample_keys) continue;
    const std::string path =
        action.kind == ActionKind::save
            ? action.name + "/"
            : JobResultName{number, std::string(enum_name(action.kind))}.path();
    std::string text;
    for (const auto& [name, file] : step.world.outputs()) {
      if (name.starts_with(path)) text += file.view();
    }
    const bool is_ordered = program.dataset_of(program.stages[action.stage]).ordered;
    const Bytes serial = lines_of(step.config.expected->elements[number], program);
    if (lines_in(text, is_ordered) != lines_in(serial.view(), is_ordered)) return false;
  }
  return true;
}

// The outputs that are committed and not lost, and where they are.
struct Outputs {
  std::map<Output, NodeId> holders;

  static bool is_checkpoint(const Stage& stage, const Program& program) {
    return !stage.shuffles() && program.actions[stage.action].kind == ActionKind::checkpoint;
  }
  static bool has_copy(const Driver& driver, const BlockId& block) {
    return std::ranges::any_of(driver.seats, [&](const Seat& seat) {
      return seat.available() && std::ranges::count(seat.kept, block, &KeptBlock::id) > 0;
    });
  }
  void lose(NodeId executor) {
    std::erase_if(holders, [&](const auto& entry) { return entry.second == executor; });
  }

  // Returns whether each commit is by a running attempt, and of an output that was not there.
  bool operator()(const Transition& step) {
    bool is_valid = true;
    const Program& program = *step.config.plan;
    for (uint32_t i = 0; i < step.after.seats.size(); ++i) {
      const bool excludes = step.after.seats[i].excluded && !step.before.seats[i].excluded;
      if (excludes || step.loses(NodeId(i + 1))) lose(NodeId(i + 1));
    }
    for (const TaskResult& result : step.results) {
      const Stage& stage = program.stages[result.order.stage];
      if (result.failed) lose(result.failed->holder);
      if (!step.commits(result.order)) continue;
      is_valid = is_valid && step.was_running(result.order.attempt) &&
                 !holders.contains({result.order.stage, result.order.partition});
      const bool is_delivered = !stage.shuffles() && !is_checkpoint(stage, program);
      holders[{result.order.stage, result.order.partition}] =
          is_delivered ? kDriver : step.worker(result.order);
    }
    std::erase_if(holders, [&](const auto& entry) {
      const Stage& stage = program.stages[entry.first.first];
      const bool rolls_back =
          step.after.valid_from[stage.dataset] != step.before.valid_from[stage.dataset];
      return rolls_back ||
             (is_checkpoint(stage, program) &&
              !has_copy(step.after, {BlockKind::kept, stage.dataset, entry.first.second, 0}));
    });
    return is_valid;
  }
};

// No task starts for an output that is still there.
struct OnlyLostRecomputed {
  Outputs outputs;

  bool operator()(const Transition& step) {
    outputs(step);
    return std::ranges::none_of(
        step.started(), [&](const Output& output) { return outputs.holders.contains(output); });
  }
};

// Commits are valid, and no executor deletes a committed file.
struct OneCommit {
  EachTransition commits{Outputs{}};
  std::map<NodeId, std::set<BlockId>> files{};

  static bool is_committed(const BlockId& file, const Driver& driver) {
    return driver.stages[file.of].tasks[file.partition].status == mapreduce::Status::completed &&
           std::ranges::any_of(driver.files, [&](const auto& saved) {
             return std::ranges::count(saved.second, file) > 0;
           });
  }

  std::string operator()(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      const auto* executor = node_if<Executor>(state.world, step.node);
      if (executor == nullptr) continue;
      for (const BlockId& file : std::exchange(files[step.node], {})) {
        if (step.is_start || executor->store.entries.contains(file)) continue;
        if (is_committed(file, *commits.before)) return "a committed file is deleted";
      }
      for (const auto& [id, entry] : executor->store.entries) {
        if (id.kind == BlockKind::file) files[step.node].insert(id);
      }
    }
    return commits(state);
  }
};

// A task starts only if each output that it reads was committed by an executor not lost since.
struct ShuffleInputThere {
  std::map<Output, NodeId> holders;

  bool operator()(const Transition& step) {
    const Program& program = *step.config.plan;
    std::erase_if(holders, [&](const auto& entry) { return step.loses(entry.second); });
    for (const TaskResult& result : step.results) {
      const TaskOrder& order = result.order;
      if (step.commits(order)) holders[{order.stage, order.partition}] = step.worker(order);
    }
    const auto is_cached = [](const PartitionId& /*id*/) { return true; };
    for (const auto& [stage, partition] : step.started()) {
      for (const Shuffled& input : needs_of(program, stage, partition, is_cached).shuffled) {
        for (uint32_t i = 0; i < program.tasks_of(input.stage); ++i) {
          if (!holders.contains({input.stage, i})) return false;
        }
      }
    }
    return true;
  }
};

// When a dataset loses its lineage, each of its partitions is on an executor's disk.
bool recoverable(const Transition& step) {
  for (const uint32_t dataset : step.after.cut) {
    if (step.before.cut.contains(dataset)) continue;
    std::set<uint32_t> partitions;
    for (NodeId id(1); id.value <= step.after.seats.size(); ++id.value) {
      const Durable& disk = *step.world.disk_contents(id);
      for (const Record& record : disk.area(static_cast<uint8_t>(ExecutorArea::blocks)).log) {
        const auto& [block, attempt] = record.value.as<WrittenBlock>();
        const bool is_valid = !record.torn && attempt > step.after.valid_from[dataset];
        if (is_valid && block.id.kind == BlockKind::kept && block.id.of == dataset)
          partitions.insert(block.id.partition);
      }
    }
    if (partitions.size() < step.config.plan->datasets[dataset].partitions) return false;
  }
  return true;
}

TEST(RddDefinitions, ResultEqualsSerial) {
  expect_defined_by("result_equals_serial", EachTransition{result_equals_serial});
}

TEST(RddDefinitions, OnlyLostMadeAgain) {
  expect_defined_by("only_lost_made_again", EachTransition{OnlyLostRecomputed{}});
}

TEST(RddDefinitions, OneCommitAPartition) {
  expect_defined_by("one_commit_a_partition", OneCommit{});
}

TEST(RddDefinitions, ShuffleComplete) {
  expect_defined_by("shuffle_complete", EachTransition{ShuffleInputThere{}});
}

TEST(RddDefinitions, Recoverable) { expect_defined_by("recoverable", EachTransition{recoverable}); }

}  // namespace
}  // namespace ordain::rdd
