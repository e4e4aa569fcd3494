// Files that released versions saved (tests/released) keep opening; those of a newer version are
// refused as such.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "sim/base/quirks/scenarios.h"
#include "sim/explore/campaign/record_file.h"
#include "sim/run/engine_version.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/live/frame.h"

namespace ordain::test {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

void replace(std::string& text, const std::string& from, const std::string& to) {
  const size_t at = text.find(from);
  ASSERT_NE(at, std::string::npos) << from;
  text.replace(at, from.size(), to);
}

// Works in a copy of a folder of tests/released, since resuming a campaign writes to its file.
class Released : public testing::Test {
 protected:
  explicit Released(const std::string& version = "0.3") {
    fs::copy(source_dir() + "/tests/released/" + version, folder_.path(""),
             fs::copy_options::recursive);
  }

  Finished in_copy(const std::vector<std::string>& arguments) const {
    std::vector<std::string> command{ordain_program()};
    command.insert(command.end(), arguments.begin(), arguments.end());
    ProcessOptions options;
    options.folder = folder_.path("");
    return run_process(command, options);
  }
  Finished fuzz(const std::vector<std::string>& more) const {
    std::vector<std::string> arguments{"fuzz", "campaign.json", "--seed", "1", "--no-shrink"};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return in_copy(arguments);
  }
  Finished resume(const std::string& runs) const {
    return fuzz({"--runs", runs, "--resume", "campaign.resume", "--format", "json"});
  }
  Finished merge() const { return in_copy({"merge", "shards", "--no-shrink", "--format", "json"}); }

  void change_header(const std::string& name, const std::string& from, const std::string& to) {
    const std::string path = folder_.path(name);
    Records records = read_records(path);
    replace(records.head, from, to);
    fs::remove(path);
    RecordFile file("test", path, records.head, {});
    for (const std::string& record : records.items) file.add(record);
  }

  // Changes one byte in each input of n2 after its start, at `offset` within the input.
  void change_recording(size_t offset) {
    const std::string path = folder_.path("recording/n2.tape"), bytes = read_text(path);
    std::string changed;
    std::string_view rest = bytes, frame;
    while (live::take_frame(rest, frame) == live::Framing::whole) {
      std::string input(frame);
      if (!changed.empty()) input.at(offset) ^= 1;
      live::append_frame(changed, input);
    }
    std::ofstream(path, std::ios::binary) << changed;
  }

  void expect_campaign(const Finished& finished, int runs) const {
    ASSERT_EQ(finished.status, 1) << finished.err;
    const json report = json::parse(finished.out);
    EXPECT_EQ(report["runs"], runs);
    EXPECT_TRUE(report["nondeterministic"].empty());
    ASSERT_EQ(report["failures"].size(), 2u);
    for (const json& failure : report["failures"]) {
      const Finished replay = in_copy({"replay", failure["repro"], "--quiet"});
      EXPECT_EQ(replay.status, 0) << replay.out << replay.err;
    }
  }

  const TemporaryFolder& folder() const { return folder_; }

 private:
  TemporaryFolder folder_;
};

TEST(EngineVersions, AreComparedByTheirNumbers) {
  EXPECT_FALSE(is_newer_engine(kEngineVersion));
  for (const char* older : {"0.2", "0.3", "0.0.1", "0.3.99", ""})
    EXPECT_FALSE(is_newer_engine(older));
  for (const char* newer : {"0.100", "99.0"}) EXPECT_TRUE(is_newer_engine(newer));
  EXPECT_TRUE(is_newer_engine(std::string(kEngineVersion) + ".1"));
}

TEST(ReleasedRepros, ShowTheirViolation) {
  int repros = 0;
  const fs::path root = source_dir() + "/tests/released";
  for (const auto& entry : fs::recursive_directory_iterator(root)) {
    if (entry.path().parent_path().filename() != "repros") continue;
    ++repros;
    const std::string engine = *entry.path().lexically_relative(root).begin();
    const bool inexact = EngineRules::of_engine(engine).has(quirk::inexact_rules);
    std::vector<std::string> command{"replay", entry.path().string(), "--quiet"};
    if (!inexact) command.emplace_back("--strict");
    const Finished replay = ordain(command);
    EXPECT_EQ(replay.status, 0) << entry.path() << replay.out << replay.err;
    EXPECT_EQ(has(replay.out, "the digest was not compared"), inexact) << replay.out;
  }
  EXPECT_GE(repros, 175);
}

TEST_F(Released, AResumeFileKeepsItsRunsAndTakesMore) {
  const std::string before = read_text(folder().path("campaign.resume"));
  expect_campaign(resume("256"), 256);
  EXPECT_EQ(read_text(folder().path("campaign.resume")), before) << "nothing was run again";
  expect_campaign(resume("260"), 260);
  const std::string extended = read_text(folder().path("campaign.resume"));
  EXPECT_LT(extended.size(), before.size()) << "a checkpoint has replaced the runs";
  expect_campaign(resume("260"), 260);
  EXPECT_EQ(read_text(folder().path("campaign.resume")), extended);
}

TEST_F(Released, AResumeFileOfTheFirstFormatOpens) {
  change_header("campaign.resume", "ordain campaign 2", "ordain campaign 1");
  change_header("campaign.resume", "\n0.3\n", "\n0.2\n");
  expect_campaign(resume("256"), 256);
}

TEST_F(Released, ShardsMergeAlsoWithOneThatThisEngineRanAgain) {
  const Finished merged = merge();
  expect_campaign(merged, 256);
  EXPECT_EQ(json::parse(merged.out)["events"], json::parse(resume("256").out)["events"]);
  fs::remove(folder().path("shards/shard-1-of-2"));
  for (const char* shard : {"0/2", "1/2"}) {
    const Finished run = fuzz({"--runs", "256", "--shard", shard, "--report", "shards/"});
    EXPECT_LE(run.status, 1) << run.err;
  }
  EXPECT_EQ(json::parse(merge().out)["runs"], 256);
}

TEST_F(Released, ARecordingReplays) {
  const Finished replay = in_copy({"replay", "recording"});
  EXPECT_EQ(replay.status, 0) << replay.err;
  for (const char* node : {"n1: ", "n2: ", "n3: ", "c1: "}) EXPECT_TRUE(has(replay.out, node));
  EXPECT_EQ(in_copy({"replay", "recording", "--state", "n2", "--at", "5"}).status, 0);
}

TEST_F(Released, ARecordingWithOtherStatesShowsItsInputs) {
  change_recording(0);  // the hash of the state
  const Finished replay = in_copy({"replay", "recording", "--verbose"});
  EXPECT_EQ(replay.status, 0) << replay.err;
  EXPECT_TRUE(has(replay.out, "n2: the states differ from input 1 on")) << replay.out;
  EXPECT_TRUE(has(replay.out, " from n1\n")) << replay.out;
  const Finished state = in_copy({"replay", "recording", "--state", "n2", "--at", "5"});
  EXPECT_EQ(state.status, 0);
  EXPECT_TRUE(has(state.err, "the states differ")) << state.err;
  EXPECT_EQ(in_copy({"replay", "recording", "--strict"}).status, 2);
  folder().file("recording/engine", std::string(kEngineVersion));
  EXPECT_EQ(in_copy({"replay", "recording"}).status, 2) << "no engine version explains it";
}

TEST_F(Released, ARecordingWithUnknownMessagesShowsTheirTimesAndSenders) {
  change_recording(64);  // the tag of the message's type
  const Finished replay = in_copy({"replay", "recording", "--verbose"});
  EXPECT_EQ(replay.status, 0) << replay.err;
  EXPECT_TRUE(has(replay.out, "s  message in an older layout from n1\n")) << replay.out;
  EXPECT_EQ(in_copy({"replay", "recording", "--state", "n2", "--at", "5"}).status, 2);
}

TEST_F(Released, FilesOfANewerVersionAreRefusedAsSuch) {
  json repro = json::parse(read_text(folder().path("repros/rf.revote.json")));
  repro["repro"]["engine"] = "9.0";
  repro["a_later_key"] = true;
  folder().file("newer.json", repro.dump());
  folder().file("recording/engine", "9.0\n");
  change_header("campaign.resume", "\n0.3\n", "\n9.0\n");
  change_header("shards/shard-1-of-2", "0.3", "9.0");
  const std::string before = read_text(folder().path("campaign.resume"));
  for (const Finished& refused :
       {in_copy({"replay", "newer.json"}), in_copy({"shrink", "newer.json"}),
        in_copy({"replay", "recording"}), resume("256"), merge()}) {
    EXPECT_EQ(refused.status, 2);
    EXPECT_TRUE(has(refused.err, "newer version of Ordain (engine 9.0)")) << refused.err;
  }
  EXPECT_EQ(read_text(folder().path("campaign.resume")), before);
}

// Engine 0.4 hashed the raw bytes of marked.txt, which has a byte-order mark and CRLF.
class Released04 : public Released {
 protected:
  Released04() : Released("0.4") {}

  void expect_runs(const Finished& finished, int runs) const {
    ASSERT_EQ(finished.status, 1) << finished.err;
    const json report = json::parse(finished.out);
    EXPECT_EQ(report["runs"], runs);
    const Finished replay = in_copy({"replay", report["failures"].at(0)["repro"], "--quiet"});
    EXPECT_EQ(replay.status, 0) << replay.out << replay.err;
  }
};

TEST_F(Released04, AReproOpensWithTheFileThatItRead) {
  EXPECT_EQ(in_copy({"replay", "hashed_input.json", "--input", "text=marked.txt"}).status, 0);
  EXPECT_EQ(in_copy({"replay", "repros/carried_input.json", "--input", "text=crlf.txt"}).status, 0);
  EXPECT_EQ(in_copy({"replay", "hashed_input.json", "--input", "text=crlf.txt"}).status, 2);
  const Finished without = in_copy({"replay", "hashed_input.json"});
  EXPECT_EQ(without.status, 2);
  EXPECT_TRUE(has(without.err, "--input text=")) << without.err;
}

TEST_F(Released04, AResumeFileContinuesOverTheSameInput) {
  const std::string before = read_text(folder().path("campaign.resume"));
  expect_runs(resume("4"), 4);
  EXPECT_EQ(fuzz({"--input", "text=crlf.txt", "--resume", "campaign.resume"}).status, 2);
  EXPECT_EQ(read_text(folder().path("campaign.resume")), before);
  expect_runs(resume("6"), 6);
}

TEST_F(Released04, ShardsMergeWithTheirInput) {
  expect_runs(
      in_copy({"merge", "shards", "--input", "text=marked.txt", "--no-shrink", "--format", "json"}),
      4);
}

TEST_F(Released04, ARecordingReplays) {
  const Finished replay = in_copy({"replay", "recording"});
  EXPECT_EQ(replay.status, 0) << replay.err;
  EXPECT_TRUE(has(replay.out, "n3: ")) << replay.out;
}

}  // namespace
}  // namespace ordain::test
