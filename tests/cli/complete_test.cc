// What shells offer: by the program itself, and through the script for bash.
#include <gtest/gtest.h>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

std::string offered(std::vector<std::string> words) {
  words.insert(words.begin(), {"complete", "--"});
  const Finished run = ordain(words);
  EXPECT_EQ(run.status, 0) << run.err;
  return "\n" + run.out;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != text.npos; }

TEST(Complete, OffersWhatThereIs) {
  EXPECT_TRUE(has(offered({"fu"}), "\nfuzz\tRun many seeds"));
  EXPECT_FALSE(has(offered({""}), "\ncomplete\t")) << "it is for shells alone";
  EXPECT_TRUE(has(offered({"list", "mu"}), "\nmutants\t"));
  EXPECT_TRUE(has(offered({"run", "x.json", "--ver"}), "\n--verify\t"));
  EXPECT_TRUE(has(offered({"fuzz", "--strategy", "p"}), "\npctcp\t"));
  EXPECT_TRUE(has(offered({"run", "--format", ""}), "\njson\t"));
  EXPECT_TRUE(has(offered({"run", "--compare", "multi"}), "\nmulti_paxos\t"));
  EXPECT_TRUE(has(offered({"serve", "shardi"}), "\nsharding\tscenario"));
  EXPECT_TRUE(has(offered({"run", "2pc/dead"}), "\n2pc/deadlocks\t"));
  EXPECT_TRUE(has(offered({"fuzz", "raft", "--mutant", "rf.fi"}), "\nrf.fig8\t"));
  EXPECT_EQ(offered({"run", "scen"}), "\n") << "the shell knows files";
}

TEST(Complete, OffersTheSettingsOfTheScenarioAtHand) {
  const std::string set = offered({"run", "scenarios/raft/leader_crash.json", "--set", "/"});
  EXPECT_TRUE(has(set, "\n/network/delay")) << set;
  EXPECT_TRUE(has(set, "\n/config/heartbeat=\t")) << set;
}

TEST(Complete, WorksInBash) {
  const std::string script = "source " + source_dir() +
                             "/tools/completion/ordain.bash; COMP_WORDS=(" + ordain_program() +
                             " fuzz --strategy po); COMP_CWORD=3; _ordain; echo ${COMPREPLY[@]}";
  EXPECT_EQ(run_process({"/bin/bash", "-c", script}).out, "portfolio pos\n");
}

}  // namespace
}  // namespace ordain::test
