// `ordain live` as a process: real nodes, real clients, the same verdicts. In real time, so with
// seconds to spare for a machine that has other things to do.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::json;

const std::vector<std::string> kShort{"live",  "scenarios/raft/leader_crash.json",
                                      "--set", "/duration=4s",
                                      "--set", "/faults/1/at=2500ms"};

std::vector<std::string> with(std::vector<std::string> words, std::vector<std::string> more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

TEST(Live, TheLeaderIsKilledAndNothingIsLost) {
  TemporaryFolder folder;
  const std::string history = folder.path("history.edn");
  const Finished run = ordain(with(kShort, {"--format", "json", "--history", history}));
  EXPECT_EQ(run.status, 0) << run.out << run.err;
  const json report = json::parse(run.out);
  EXPECT_EQ(report["verdict"], "pass");
  EXPECT_GT(report["operations"]["ok"], 0);
  EXPECT_EQ(report["faults"]["crash"], 1);
  EXPECT_NE(run.err.find(" crashes"), std::string::npos) << run.err;
  EXPECT_EQ(ordain({"check", history, "--initial", "nil"}).status, 0);
}

TEST(Live, PutsWhatCameBesideWhatTheSimulatorGives) {
  const Finished run = ordain(with(kShort, {"--format", "json", "--compare", "--quiet"}));
  EXPECT_EQ(run.status, 0) << run.out << run.err;
  const json simulated = json::parse(run.out)["simulated"];
  EXPECT_GE(simulated["runs"], 3);
  EXPECT_NE(simulated["remark"], "");
  std::map<std::string, json> figures;
  for (const json& figure : simulated["figures"]) figures[figure["name"]] = figure;
  EXPECT_GE(figures["elections"]["real"], 2);
  EXPECT_GE(figures["elections"]["least"], 2);
  EXPECT_GT(figures["latency p50"]["real"], 0);
  EXPECT_GE(figures["latency p99"]["real"], figures["latency p50"]["real"]);
  EXPECT_GT(figures["longest silence"]["real"], 0);
  EXPECT_EQ(figures.count("round trips p50"), 0u) << "nobody has seen its messages";
}

TEST(Live, ComparesOneClusterAtATime) {
  const Finished run =
      ordain({"live", "scenarios/two_phase_commit/replicated_sites.json", "--compare"});
  EXPECT_EQ(run.status, 2);
  EXPECT_NE(run.err.find("a comparison"), std::string::npos) << run.err;
}

TEST(Live, IsStruckByHandAndEndsWithItsInput) {
  TemporaryFolder folder;
  const std::string script = "(sleep 4; echo crash leader; echo crash nobody; sleep 3) | " +
                             ordain_program() + " live scenarios/raft/for_real.json --by-hand " +
                             "--format json --feed " + folder.path("told.ndjson");
  const Finished run = run_process({"/bin/sh", "-c", script}, {{}, source_dir()});
  EXPECT_EQ(run.status, 4) << run.out << run.err;
  const json report = json::parse(run.out);
  EXPECT_TRUE(report["violations"].empty());
  ASSERT_EQ(report["by_hand"].size(), 1u) << report;
  EXPECT_NE(run.err.find(" crashes"), std::string::npos) << run.err;
  EXPECT_NE(run.err.find("nobody"), std::string::npos) << "it says what it cannot do: " << run.err;
  EXPECT_NE(read_text(folder.path("told.ndjson")).find("\"kind\":\"crash\""), std::string::npos);
}

TEST(Live, AHandMeansTheGroupThatItNames) {
  const std::string script = "(sleep 4; echo crash all of site2; sleep 1) | " + ordain_program() +
                             " live scenarios/two_phase_commit/replicated_sites.json --by-hand " +
                             "--set /faults=[] --set /duration=60s --format json";
  const Finished run = run_process({"/bin/sh", "-c", script}, {{}, source_dir()});
  EXPECT_NE(run.err.find("site2.n1 crashes"), std::string::npos) << run.err;
  EXPECT_EQ(run.err.find("site1.n1 crashes"), std::string::npos) << run.err;
}

// A crash that nobody ordered, as of a node that reads what is not its own.
TEST(Live, ANodeThatEndsByItselfIsAnError) {
  const std::string script = ordain_program() +
                             " live scenarios/raft/for_real.json --format json --quiet & run=$!; " +
                             "sleep 3; read -r child others < /proc/$run/task/$run/children; " +
                             "kill -SEGV $child; wait $run";
  const Finished run = run_process({"/bin/sh", "-c", script}, {{}, source_dir()});
  EXPECT_EQ(run.status, 1) << run.out << run.err;
  const json report = json::parse(run.out);
  ASSERT_EQ(report["violations"].size(), 1u) << report;
  EXPECT_EQ(report["violations"][0]["property"], "no_exception");
  EXPECT_NE(report["violations"][0]["reason"].get<std::string>().find("its process ended"),
            std::string::npos)
      << report;
}

// A limit on the size of files stands in for a full disk.
TEST(Live, ARecordingThatCannotBeWrittenIsNoViolation) {
  const TemporaryFolder folder;
  const Finished run =
      run_process({"/bin/sh", "-c", R"(ulimit -f 16; exec "$0" live "$1" --quiet --record "$2")",
                   ordain_program(), source_dir() + "/" + kShort[1], folder.path("recording")});
  EXPECT_EQ(run.status, 2) << run.out << run.err;
  EXPECT_NE(run.err.find("cannot continue: the recording"), std::string::npos) << run.err;
}

TEST(Live, AScenarioFileThatChangesDuringTheRunIsNoViolation) {
  const std::string scenario = R"({"name": "edited", "protocol": "ping", "nodes": 2,
      "duration": "30s", "faults": [{"every": "300ms", "crash": "n1", "for": "50ms"}]})";
  for (const char* edit : {"s/30s/31s/", "s/{/[/"}) {
    const TemporaryFolder folder;
    const Finished run = run_process(
        {"/bin/sh", "-c",
         R"((until [ -s "$3/n1.tape" ]; do sleep 0.05; done; sed -i "$2" "$1") &
            exec "$0" live "$1" --quiet --record "$3")",
         ordain_program(), folder.file("edited.json", scenario), edit, folder.path("recording")});
    EXPECT_EQ(run.status, 2) << run.out << run.err;
    EXPECT_NE(run.err.find("n1 cannot continue"), std::string::npos) << run.err;
  }
}

TEST(Live, ANodeIsNotStartedByHand) {
  const Finished node = ordain({"live", "scenarios/ping/happy.json", "--as", "n1"});
  EXPECT_EQ(node.status, 2);
  EXPECT_NE(node.err.find("only `ordain live"), std::string::npos) << node.err;
}

}  // namespace
}  // namespace ordain::test
