// What a page asks and is told, byte for byte (tests/unit/explorer/transcripts).
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "protocols/builtin.h"
#include "sim/base/json_writer.h"
#include "sim/explore/campaign/campaign.h"
#include "sim/scenario/json_reader.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

std::string quoted(const std::string& text) {
  std::string out;
  JsonWriter(out).string(text);
  return out;
}

// "@scenarios/ping/happy.json" stands for the text of that file.
std::string with_files(std::string question) {
  for (size_t at; (at = question.find('@')) != question.npos;) {
    const size_t end = question.find_first_of(",}", at);
    const std::string path = question.substr(at + 1, end - at - 1);
    question.replace(at, end - at, quoted(test::read_text(test::source_dir() + "/" + path)));
  }
  return question;
}

// Each object of a list on a line of its own.
std::string broken(std::string json) {
  for (size_t at = 0; (at = json.find("},{", at)) != json.npos;) json.insert(at += 2, "\n");
  return json;
}

TEST(Session, OpensASeedTokenAndAppliesLaterChangesToItsRun) {
  const std::string text =
      test::read_text(test::source_dir() + "/scenarios/mutants/raft/no_uptodate.json");
  CampaignOptions options;
  options.strategy = "pos";
  options.until_failure = true;
  const Scenario scenario = load_scenario(text, "", builtin_registry(), {"/network/loss=1%"});
  const RunSummary found = run_campaign({{scenario, ""}}, builtin_registry(), options)
                               .scenarios.at(0)
                               .failures.at(0)
                               .first;
  Session session(builtin_registry());
  const auto open = [&](const std::string& file, const std::string& more, const char* member) {
    const std::string answer =
        session.answer(R"({"do": "open", "scenario": )" + quoted(file) + more + "}");
    const Value tree = read_json(answer, "");
    return tree.find(member) != nullptr ? tree.find(member)->text : answer;
  };
  const std::string seed = R"(, "seed": )" + quoted(found.token);
  const std::string same = seed + R"(, "settings": ["/network/loss=1%"])";
  const std::string changed = seed + R"(, "settings": ["/network/loss=1%", "/network/loss=9%"])";
  EXPECT_EQ(open(text, same, "digest"), found.digest.hex());
  EXPECT_NE(open(text, changed, "digest"), found.digest.hex());
  EXPECT_EQ(open(open(text, changed, "resolved"), "", "digest"), open(text, changed, "digest"));
  EXPECT_NE(open(text, seed, "error").find("another scenario"), std::string::npos);
}

class Transcript : public testing::TestWithParam<std::string> {};

TEST_P(Transcript, IsWhatTheSessionAnswers) {
  const std::string path =
      test::source_dir() + "/tests/unit/explorer/transcripts/" + GetParam() + ".txt";
  const std::string golden = test::read_text(path);
  Session session(builtin_registry());
  std::string now;
  std::istringstream lines(golden);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("? ")) continue;
    now += line + "\n" + broken(session.answer(with_files(line.substr(2)))) + "\n";
  }
  if (test::rewrite_golden_files()) {
    std::ofstream(path, std::ios::binary) << now;
  } else {
    EXPECT_EQ(now, golden) << "ORDAIN_REWRITE=1 writes " << path << " anew";
  }
}

INSTANTIATE_TEST_SUITE_P(Explorer, Transcript,
                         testing::Values("ping", "leader_crash", "partition", "not_linearizable",
                                         "groups", "mistakes", "shrunk"),
                         [](const auto& row) { return row.param; });

}  // namespace
}  // namespace ordain::explorer
