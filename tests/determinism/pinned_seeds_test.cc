// A seed keeps its run. pinned_seeds.txt has the digests of `ordain run SYSTEM --seed N`, as
// release 0.11.0 printed them, or 0.12.0 for PBFT. ORDAIN_REWRITE does not change that file;
// CONTRIBUTING.md says when you may.
#include <gtest/gtest.h>

#include <sstream>

#include "protocols/builtin.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

// Returns the first eight digits of the digests of the seeds from 1.
std::vector<std::string> pinned_digests(const std::string& system) {
  std::istringstream in(
      test::read_text(test::source_dir() + "/tests/determinism/pinned_seeds.txt"));
  std::vector<std::string> out;
  std::string section;
  for (std::string word; in >> word;) {
    if (word.ends_with(':')) {
      section = word;
    } else if (section == system + ":") {
      out.push_back(word);
    }
  }
  return out;
}

class PinnedSeeds : public testing::TestWithParam<std::string> {};

TEST_P(PinnedSeeds, KeepTheirRuns) {
  const std::vector<std::string> pinned = pinned_digests(GetParam());
  ASSERT_EQ(pinned.size(), 100U);
  const Scenario swarm = test::load(test::scenario_path(GetParam() + "/swarm"));
  for (uint64_t seed = 1; seed <= test::sample<size_t>(20, pinned.size()); ++seed) {
    const RunResult result = prepare_run(swarm, builtin_registry(), seed).run();
    EXPECT_EQ(result.digest.hex().substr(0, 8), pinned[seed - 1])
        << "`ordain run " << GetParam() << " --seed " << seed << "` has changed its run";
  }
}

INSTANTIATE_TEST_SUITE_P(Systems, PinnedSeeds,
                         testing::Values("raft", "paxos", "two_phase_commit", "three_phase_commit",
                                         "ring_store", "sharded_store", "mapreduce", "rdd", "pbft"),
                         [](const auto& system) { return system.param; });

}  // namespace
}  // namespace ordain
