// The outputs of MapReduce jobs, defined over states and disks.
#include <gtest/gtest.h>

#include "protocols/mapreduce/master.h"
#include "protocols/mapreduce/user_program.h"
#include "tests/property/definitions.h"

namespace ordain::mapreduce {
namespace {

using test::node_if;
using test::payload_if;
using test::RecordedStep;
using test::RunState;

// Many jobs finish only after healing.
void expect_defined_by(const std::string& property, const test::Definition& definition) {
  test::expect_agreement({"mapreduce", property, definition, {}, /*runs_liveness_phase=*/true});
}

std::string output_equals_reference(const RunState& state) {
  const auto& expected = state.config<Config>().expected;
  for (const RecordedStep& step : state.steps) {
    const auto* user = node_if<UserProgram>(state.world, step.node);
    if (!expected || user == nullptr || !user->done || !user->reading.empty()) continue;
    std::vector<std::string> outputs;
    for (const File& file : user->files) {
      outputs.emplace_back();
      for (const Block& block : file) outputs.back() += user->texts.at(block.id).view();
    }
    if (outputs != expected->outputs) return "the output differs";
  }
  return "";
}

std::string counters_exact(const RunState& state) {
  const auto& expected = state.config<Config>().expected;
  for (const RecordedStep& step : state.steps) {
    const auto* output = payload_if<OutputFiles>(step.received);
    if (expected && output != nullptr && output->counters != expected->counters)
      return "the counters differ";
  }
  return "";
}

// All commit records of a task that ever reach the master's disk name the same attempt.
struct OneCommitRecord {
  std::map<std::pair<uint32_t, uint32_t>, uint64_t> attempts;
  test::UntilDurable<Payload> written;

  std::string operator()(const RunState& state) {
    for (const RecordedStep& step : state.steps) {
      for (const RecordedStep::Output& output : step.outputs) {
        if (output.value.is<Commit>()) written.add(output.after, output.value);
      }
    }
    for (const auto& [master, record] : written.take(state.world)) {
      const auto& commit = record.as<Commit>();
      const auto first = attempts.try_emplace({commit.round, commit.task}, commit.attempt).first;
      if (first->second != commit.attempt) return "two attempts have committed";
    }
    return "";
  }
};

TEST(MapReduceDefinitions, OutputEqualsReference) {
  expect_defined_by("output_equals_reference", output_equals_reference);
}

TEST(MapReduceDefinitions, CountersExact) { expect_defined_by("counters_exact", counters_exact); }

TEST(MapReduceDefinitions, OneCommitATask) {
  expect_defined_by("one_commit_a_task", OneCommitRecord{});
}

}  // namespace
}  // namespace ordain::mapreduce
