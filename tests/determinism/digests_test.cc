// Same scenario, same seed, same run, to the byte: twice in one process, after a copy, with tracing
// on or off, and in the programs of other compilers and standard libraries.
#include <gtest/gtest.h>

#include <filesystem>

#include "protocols/builtin.h"
#include "sim/run/run.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

RunSpec spec_of(const std::string& file, uint64_t seed) {
  return prepare_run(test::load(file), builtin_registry(), seed).spec;
}

RunResult traced_run(const RunSpec& spec, uint64_t seed) {
  RunOptions traced;
  traced.record_trace = true;
  traced.record_history = true;
  return run(spec, seed, traced);
}

// A folder of scenarios/, so that a process does many of them.
class Digest : public testing::TestWithParam<std::string> {
 protected:
  std::vector<std::string> files() const { return test::scenario_files(GetParam()); }
};

TEST_P(Digest, DependsOnTheSeed) {
  const std::string file = files().front();
  EXPECT_NE(run(spec_of(file, 8), 8).digest, run(spec_of(file, 7), 7).digest) << file;
}

TEST_P(Digest, IsTheSameWhenTracedAndAfterACopy) {
  const std::vector<std::string> all = files();
  for (size_t i = 0; i < all.size(); i += test::sample(4, 1)) {
    const std::string& file = all[i];
    const RunSpec spec = spec_of(file, 7);
    ordain::Run original(spec, 7);
    const auto advance = [](ordain::Run& one, uint64_t events) {
      while (one.world().trace().count() < events && one.step()) {
      }
    };
    advance(original, 2'000);
    ordain::Run copy = original;
    advance(original, test::is_thorough() ? UINT64_MAX : 10'000);  // it must not affect the copy
    advance(copy, UINT64_MAX);
    EXPECT_EQ(copy.finish().digest, traced_run(spec, 7).digest) << file;
  }
}

// $ORDAIN_OTHER_BUILDS: what this build makes of a run, other compilers and libraries must.
TEST_P(Digest, IsTheSameFromOtherCompilersAndLibraries) {
  if (test::other_builds().empty()) GTEST_SKIP() << "ORDAIN_OTHER_BUILDS names no other program";
  for (const std::string& file : files()) {
    const std::string own = run(spec_of(file, 11), 11).digest.hex();
    for (const std::string& other : test::other_builds()) {
      ASSERT_TRUE(std::filesystem::exists(other)) << other;
      const auto told = test::run_process({other, "run", file, "--seed", "11", "--quiet"}, {});
      EXPECT_NE(told.out.find(own), std::string::npos) << other << " prints " << told.out;
      EXPECT_EQ(told.err.find("Sanitizer"), std::string::npos) << other << " prints " << told.err;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Scenarios, Digest,
                         testing::Values("groups", "legends", "mapreduce", "multi_paxos", "paxos",
                                         "paxos_commit", "pbft", "ping", "raft", "rdd",
                                         "ring_store", "sharded_store", "three_phase_commit",
                                         "two_phase_commit"),
                         [](const auto& folder) { return folder.param; });

}  // namespace
}  // namespace ordain
