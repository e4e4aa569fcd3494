// --help and --version, and the verbs of the scenario layer, as processes.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::json;

TEST(Help, EveryVerbHasItWithExamples) {
  for (const char* verb : {"run", "replay", "shrink", "list", "validate"}) {
    const Finished help = ordain({verb, "--help"});
    EXPECT_EQ(help.status, 0) << verb;
    EXPECT_EQ(help.err, "") << verb;
    EXPECT_NE(help.out.find("Examples:"), std::string::npos) << verb;
    EXPECT_NE(help.out.find("--format"), std::string::npos) << verb;
    std::istringstream options(help.out);
    for (std::string line; std::getline(options, line);) EXPECT_LE(line.size(), 80u) << line;
  }
}

// A script gives them to whatever it calls.
TEST(Help, VerbsThatReportHaveTheCommonOptions) {
  for (const char* verb : {"run", "replay", "fuzz", "shrink", "explore", "check", "list",
                           "validate", "merge", "live"}) {
    const std::string help = ordain({verb, "--help"}).out;
    for (const char* option : {"--format", "--color", "-q,--quiet"}) {
      EXPECT_NE(help.find(option), std::string::npos) << verb << " " << option;
    }
  }
}

TEST(Help, TheProgramNamesItsVerbsAndItsVersion) {
  const Finished help = ordain({"--help"});
  EXPECT_EQ(help.status, 0);
  for (const char* verb : {"run", "replay", "shrink", "list", "validate"}) {
    EXPECT_NE(help.out.find(std::string("\n  ") + verb + " "), std::string::npos) << verb;
  }
  const Finished version = ordain({"--version"});
  EXPECT_EQ(version.status, 0);
  EXPECT_TRUE(version.out.starts_with("ordain ")) << version.out;
}

TEST(List, GivesObjectsWithANameAndWhatItIsAbout) {
  for (const char* what : {"protocols", "scenarios", "properties", "faults", "workloads"}) {
    const Finished list = ordain({"list", what, "--format", "json"});
    ASSERT_EQ(list.status, 0) << what;
    const json rows = json::parse(list.out);
    ASSERT_FALSE(rows.empty()) << what;
    for (const json& row : rows) {
      EXPECT_TRUE(row.contains("name") && row.contains("about")) << what << ": " << row;
    }
  }
}

TEST(List, AnUnknownWordIsToldWithWhatThereIs) {
  const Finished list = ordain({"list", "protocls"});
  EXPECT_EQ(list.status, 2);
  EXPECT_NE(list.err.find("did you mean \"protocols\"?"), std::string::npos) << list.err;
}

size_t lines_in(const std::string& text) {
  return static_cast<size_t>(std::count(text.begin(), text.end(), '\n'));
}

TEST(List, PrintsFullPathsOnlyWithLong) {
  const size_t scenarios =
      json::parse(ordain({"list", "scenarios", "--format", "json"}).out).size();
  const Finished brief = ordain({"list", "scenarios"});
  EXPECT_EQ(brief.out.find("leader_crash.json\n"), std::string::npos);
  EXPECT_NE(brief.err.find("filter"), std::string::npos) << brief.err;
  const Finished whole = ordain({"list", "scenarios", "--long"});
  EXPECT_GT(lines_in(whole.out), 4 * scenarios);
  EXPECT_NE(whole.out.find("leader_crash.json\n"), std::string::npos);
  EXPECT_EQ(whole.err, "");
}

TEST(List, WordsNarrowIt) {
  const auto paths = [](std::vector<std::string> words) {
    words.insert(words.begin(), {"list", "scenarios", "--format", "json"});
    std::vector<std::string> out;
    for (const json& row : json::parse(ordain(words).out)) {
      out.push_back(row["path"].get<std::string>() + " " + row["protocol"].get<std::string>());
    }
    return out;
  };
  const std::vector<std::string> raft = paths({"raft"});
  EXPECT_GT(raft.size(), 47u);
  for (const std::string& path : raft) EXPECT_NE(path.find("raft"), std::string::npos) << path;
  EXPECT_LT(paths({"raft", "lease"}).size(), 20u);
  const std::vector<std::string> figure = paths({"Figure 8"});
  EXPECT_GE(figure.size(), 2u);
  for (const std::string& path : figure) EXPECT_NE(path.find("figure_8"), path.npos) << path;
  EXPECT_FALSE(paths({"garbage collection"}).empty()) << "in no name, but in descriptions";
  const Finished none = ordain({"list", "scenarios", "leader_crush"});
  EXPECT_EQ(none.status, 2);
  EXPECT_NE(none.err.find("did you mean \"leader_crash\"?"), std::string::npos) << none.err;
}

TEST(Validate, EveryScenarioOfTheRepositoryIsValid) {
  std::vector<std::string> arguments{"validate"};
  for (const json& row : json::parse(ordain({"list", "scenarios", "--format", "json"}).out)) {
    arguments.push_back(row["path"].get<std::string>());
  }
  EXPECT_GT(arguments.size(), 400u);
  const Finished validate = ordain(arguments);
  EXPECT_EQ(validate.status, 0) << validate.err;
}

TEST(Validate, TellsEveryErrorOfEveryFileAtOnce) {
  TemporaryFolder folder;
  const std::string one = folder.file("one.json", R"({"name":"x","protocol":"ping","nodes":"3"})");
  const std::string two = folder.file("two.json", R"({"name":"x","nodes":3,"swram":{}})");
  const Finished validate = ordain({"validate", one, two, "--format", "json"});
  EXPECT_EQ(validate.status, 2);
  const json report = json::parse(validate.out);
  ASSERT_EQ(report.size(), 2u);
  EXPECT_EQ(report[0]["problems"][0]["message"].get<std::string>().empty(), false);
  EXPECT_GE(report[1]["problems"].size(), 2u);
}

}  // namespace
}  // namespace ordain::test
