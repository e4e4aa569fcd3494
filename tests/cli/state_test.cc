// `--state NODE --at EVENT` as a process: what a node knew at a moment of a run.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::json;

constexpr const char* kFigure8 = "scenarios/mutants/raft/figure_8.json";

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

json state(std::vector<std::string> arguments) {
  arguments.insert(arguments.end(), {"--format", "json"});
  const Finished run = ordain(arguments);
  EXPECT_EQ(run.status, 0) << run.err;
  return json::parse(run.out);
}

// The trace is the witness: each election in it must show in the state, and not before.
TEST(State, IsThatOfTheNodeAtTheEvent) {
  TemporaryFolder folder;
  const std::string trace = folder.path("t.ndjson");
  ASSERT_EQ(ordain({"run", kFigure8, "--quiet", "--trace", trace}).status, 0);
  std::istringstream lines(read_text(trace));
  size_t elections = 0;
  for (std::string line; std::getline(lines, line);) {
    const json event = json::parse(line);
    if (event.value("fact", "") != "elected") continue;
    ++elections;
    const std::string node = event["node"];
    const json then = state(
        {"run", kFigure8, "--state", node, "--at", std::to_string(event["event"].get<int>())});
    EXPECT_EQ(then["event"], event["event"]);
    EXPECT_EQ(then["node"], node);
    EXPECT_EQ(then["state"]["role"], "leader");
    EXPECT_EQ(then["state"]["current_term"], event["fields"]["term"]);
    EXPECT_EQ(then["before"]["role"], "candidate") << "its last step changed that";
  }
  EXPECT_GE(elections, 4u);
}

TEST(State, WithoutAnEventIsThatAtTheViolation) {
  const Finished run = ordain({"run", kFigure8, "--state", "n5"});
  EXPECT_EQ(run.status, 0);
  EXPECT_TRUE(has(run.out, "n5 in figure_8, seed 7, at event 4")) << run.out;
  EXPECT_TRUE(has(run.out, "\nleader_completeness is violated")) << run.out;
  EXPECT_TRUE(has(run.out, "Last step, at 0.651s:")) << run.out;
  EXPECT_TRUE(has(run.out, "role: candidate -> leader")) << run.out;
}

// Sites that are groups are no nodes, and not offered as such.
TEST(State, OfWhatIsNoNodeNamesThoseThatAre) {
  const Finished run =
      ordain({"run", "scenarios/two_phase_commit/replicated_sites.json", "--state", "n2"});
  EXPECT_EQ(run.status, 2);
  EXPECT_TRUE(has(run.err, "site3.n1 to site3.n3, c1 to c3")) << run.err;
}

TEST(State, AReproHasItToo) {
  TemporaryFolder folder;
  const std::string repro = folder.path("r.json");
  ASSERT_EQ(ordain({"run", kFigure8, "--quiet", "--save-repro", repro}).status, 0);
  EXPECT_EQ(state({"replay", repro, "--state", "n5"})["state"],
            state({"run", kFigure8, "--state", "n5"})["state"]);
}

TEST(State, NamesTheNodesAndEventsThatThereAre) {
  const Finished node = ordain({"run", kFigure8, "--state", "n9"});
  EXPECT_EQ(node.status, 2);
  EXPECT_TRUE(has(node.err, "no node \"n9\"; n1 to n5, c1")) << node.err;
  const Finished event = ordain({"run", kFigure8, "--state", "n1", "--at", "100000"});
  EXPECT_EQ(event.status, 2);
  EXPECT_TRUE(has(event.err, "no event 100000; its events are 0 to 4")) << event.err;
}

}  // namespace
}  // namespace ordain::test
