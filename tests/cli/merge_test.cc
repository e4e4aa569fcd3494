// A campaign in parts: `fuzz --shard --report` and `merge`, as processes.
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::ordered_json;

const std::string kCorrupted = "scenarios/ping/corrupted.json";
constexpr const char* kPass = R"(/expect={"verdict":"pass"})";

std::vector<std::string> fuzz(std::vector<std::string> more) {
  more.insert(more.begin(), {"fuzz", kCorrupted, "--runs", "300", "--set", kPass});
  return more;
}

ordered_json without_times(const std::string& report) {
  ordered_json out = ordered_json::parse(report);
  out.erase("wall_ms");
  out.erase("runs_per_second");
  return out;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != text.npos; }

TEST(Merge, TellsWhatOneMachineWouldHaveTold) {
  TemporaryFolder folder;
  const std::vector<std::string> told{"--format", "json", "--out", folder.path("out")};
  const Finished whole = ordain(fuzz(told));
  EXPECT_EQ(whole.status, 1);
  for (const char* shard : {"2/3", "0/3", "1/3"}) {
    const Finished part = ordain(fuzz({"--shard", shard, "--report", folder.path("reports/")}));
    EXPECT_EQ(part.status, 1) << part.err;
    EXPECT_TRUE(part.out.starts_with("shard " + std::string(shard) + ": ")) << part.out;
  }
  std::vector<std::string> merge{"merge", folder.path("reports")};
  merge.insert(merge.end(), told.begin(), told.end());
  const Finished merged = ordain(merge);
  EXPECT_EQ(merged.status, 1) << merged.err;
  EXPECT_EQ(without_times(merged.out).dump(), without_times(whole.out).dump());
  EXPECT_EQ(ordain({"replay", without_times(merged.out)["failures"][0]["repro"]}).status, 0);
}

TEST(Merge, NamesTheShardThatIsMissingAndWhoIsAStranger) {
  TemporaryFolder folder;
  const std::string first = folder.path("first"), other = folder.path("other");
  ASSERT_EQ(ordain(fuzz({"--shard", "0/2", "--report", first})).status, 1);
  const Finished lonely = ordain({"merge", first});
  EXPECT_EQ(lonely.status, 2);
  EXPECT_TRUE(has(lonely.err, "shard 1/2 is missing")) << lonely.err;
  ASSERT_EQ(ordain(fuzz({"--shard", "1/2", "--report", other, "--seed", "5"})).status, 1);
  const Finished mixed = ordain({"merge", first, other});
  EXPECT_EQ(mixed.status, 2);
  EXPECT_TRUE(has(mixed.err, "a different campaign")) << mixed.err;
  EXPECT_TRUE(has(ordain({"merge", source_dir() + "/README.md"}).err, "no shard report"));
  EXPECT_EQ(ordain(fuzz({"--shard", "1/2"})).status, 2) << "where would it tell what it found?";
}

struct Started {
  std::vector<std::string> variables;
  const char* asked;
  const char* shard;  // "": refused
};

TEST(Merge, AShardKnowsItselfByWhatItsJobSays) {
  const std::vector<Started> table{
      {{}, "", ""},
      {{}, "0/1", "0/1"},
      {{"SLURM_ARRAY_TASK_ID=6", "SLURM_ARRAY_TASK_MIN=4", "SLURM_ARRAY_TASK_COUNT=8"}, "", "2/8"},
      {{"SLURM_ARRAY_TASK_ID=3", "SLURM_ARRAY_TASK_MIN=3", "SLURM_ARRAY_TASK_COUNT=1"},
       "/8",
       "3/8"},
      {{"SLURM_PROCID=0", "SLURM_NTASKS=8"}, "", "0/1"},  // a script's own step is one task
      {{"SLURM_PROCID=5", "SLURM_STEP_NUM_TASKS=8"}, "", "5/8"},
      {{"OMPI_COMM_WORLD_RANK=1", "OMPI_COMM_WORLD_SIZE=4", "SLURM_PROCID=0"}, "", "1/4"},
      {{"JOB_COMPLETION_INDEX=2"}, "/3", "2/3"},
      {{"JOB_COMPLETION_INDEX=2"}, "", ""},
      {{"CI_NODE_INDEX=1", "CI_NODE_TOTAL=2"}, "", "0/2"},
      {{"CIRCLE_NODE_INDEX=1", "CIRCLE_NODE_TOTAL=2"}, "", "1/2"},
      {{"PARALLEL_SEQ=9"}, "/8", ""},
      {{}, "/8", ""},
      {{}, "8/8", ""},
      {{}, "x", ""}};
  for (const Started& job : table) {
    TemporaryFolder folder;
    ProcessOptions options;
    options.environment = job.variables;
    std::vector<std::string> words{"fuzz",     "scenarios/ping/happy.json", "--runs", "1",
                                   "--report", folder.path("report")};
    if (*job.asked != '\0') words.insert(words.end(), {"--shard", job.asked});
    const Finished run = ordain(words, options);
    const std::string shard = job.shard;
    EXPECT_EQ(run.status, shard.empty() ? 2 : 0) << shard << run.err;
    EXPECT_TRUE(run.out.starts_with(shard.empty() ? "" : "shard " + shard + ": ")) << run.out;
  }
}

}  // namespace
}  // namespace ordain::test
