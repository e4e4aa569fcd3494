// `ordain run` as a process: exit statuses, what goes to which stream, the files it writes.
#include <gtest/gtest.h>
#include <signal.h>

#include <nlohmann/json.hpp>
#include <regex>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

using nlohmann::json;
using nlohmann::ordered_json;

constexpr const char* kHappy = "scenarios/ping/happy.json";
constexpr const char* kCorrupted = "scenarios/ping/corrupted.json";
constexpr const char* kRaft = "scenarios/raft/leader_crash.json";

std::vector<std::string> keys_of(const ordered_json& object) {
  std::vector<std::string> out;
  for (const auto& [key, value] : object.items()) out.push_back(key);
  return out;
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Run, EndsWithZeroWhenTheScenariosExpectationIsMet) {
  EXPECT_EQ(ordain({"run", kHappy}).status, 0);
  EXPECT_EQ(ordain({"run", kCorrupted}).status, 0) << "a violation that was expected";
}

TEST(Run, EndsWithOneWhenItIsNot) {
  EXPECT_EQ(
      ordain({"run", kHappy, "--set", R"(/expect={"violates":"answers_are_prompted"})"}).status, 1);
  EXPECT_EQ(ordain({"run", kCorrupted, "--set", R"(/expect={"verdict":"pass"})"}).status, 1);
}

TEST(Run, EndsWithFourWhenNothingCouldBeSaid) {
  EXPECT_EQ(ordain({"run", kHappy, "--set", R"(/limits={"events":5})"}).status, 4) << "undecided";
}

TEST(Run, TellsItsStoryOnStdoutWithTheCommandThatReplaysIt) {
  const Finished run = ordain({"run", kRaft, "--seed", "0x2a"});
  EXPECT_EQ(run.status, 0);
  EXPECT_EQ(run.err, "");
  EXPECT_TRUE(run.out.starts_with("leader_crash: raft, 5 servers and 3 clients, seed 42\n"));
  EXPECT_TRUE(has(run.out, "is elected leader of term 1"));
  EXPECT_TRUE(has(run.out, "crashes"));
  EXPECT_TRUE(has(run.out, "\nPASSED: no property is violated\n"));
  EXPECT_TRUE(
      run.out.ends_with("reproduce  ordain run scenarios/raft/leader_crash.json --seed 42\n"));
}

// Whoever tries the first command sees what the README has shown.
TEST(Run, PrintsWhatTheReadmeSays) {
  const std::string readme = read_text(source_dir() + "/README.md");
  const size_t begin = readme.find("```text\n") + 8;
  const std::string sample = readme.substr(begin, readme.find("```", begin) - begin);
  EXPECT_EQ(ordain({"run", "raft", "--seed", "7"}).out, sample);
}

// The guide's commands are run by its own test, which needs Go.
TEST(Run, TheReadmeQuotesTheGuidesFlakyTest) {
  const std::string readme = read_text(source_dir() + "/README.md");
  const std::string guide = read_text(source_dir() + "/tools/docs/testing-commands.md");
  const size_t command = readme.find("$ ordain test") + 2, output = readme.find('\n', command);
  EXPECT_TRUE(has(guide, readme.substr(command, output - command)));
  EXPECT_TRUE(has(guide, readme.substr(output, readme.find("```", output) - output)));
}

TEST(Run, FitsTheTerminal) {
  ProcessOptions narrow;
  narrow.environment = {"COLUMNS=60"};
  for (const ProcessOptions& options : {ProcessOptions{}, narrow}) {
    std::istringstream out(ordain({"run", kRaft}, options).out);
    for (std::string line; std::getline(out, line);) {
      if (line.starts_with("reproduce ")) continue;  // to be copied
      EXPECT_LE(line.size(), options.environment.empty() ? 80u : 60u) << line;
    }
  }
}

TEST(Run, DoesNotPassIfAFaultDidNothing) {
  const auto said = [](int status, const std::string& setting) {
    const Finished run = ordain({"run", kRaft, "--quiet", "--set", setting});
    EXPECT_EQ(run.status, status) << run.err;
    return run.out + run.err;
  };
  EXPECT_TRUE(has(said(2, R"(/faults=[{"at":"11s","crash":"n1"}])"),
                  "/faults/0: this fault is never injected: faults end at 10s"));
  EXPECT_TRUE(has(said(4, R"(/faults=[{"at":"1s","restart":"n1"}])"),
                  "/faults/0 (restart) had no effect in this run: the node was up"));
  EXPECT_TRUE(has(said(4, R"(/faults=[{"at":"1s","restart":"crashed"}])"),
                  "had no effect in this run: its target matched no node"));
  const std::string unused = said(4, R"(/overrides={"n3>n1#1 drop":1,"n3>n1#999999 drop":1})");
  EXPECT_TRUE(has(unused, "n3>n1#999999 drop (override) had no effect")) << unused;
  EXPECT_FALSE(has(unused, "#1 drop")) << unused;
}

TEST(Run, WarnsOfNothingThatItHasSavedItself) {
  TemporaryFolder folder;
  const std::string repro = folder.path("r.json");
  ordain({"run", kRaft, "--quiet", "--save-repro", repro, "--set",
          R"(/overrides={"n1>n2#999999 drop":1})"});
  EXPECT_EQ(ordain({"replay", repro, "--quiet"}).err, "");
  EXPECT_EQ(ordain({"run", repro, "--quiet"}).err, "");
}

TEST(Run, DoesNotFailBecauseAnOperationFails) {
  const Finished run = ordain({"run", kRaft, "--seed", "7", "--timeline"});
  EXPECT_TRUE(has(run.out, " cas operations failed")) << run.out;
  EXPECT_FALSE(has(run.out, "FAILED")) << run.out;
}

TEST(Run, ShowsTheVotesThatSplit) {
  const Finished run = ordain({"run", "scenarios/raft/split_vote.json", "--timeline"});
  EXPECT_TRUE(std::regex_search(
      run.out, std::regex(R"( n\d becomes a candidate in term 1 after an election timeout\n)"
                          R"([^\n]* n\d becomes a candidate in term 1 after an election timeout)")))
      << run.out;
  EXPECT_TRUE(has(run.out, "it has already voted")) << run.out;
}

TEST(Run, TellsWhatKeepsACoreFromItsGoal) {
  const Finished run = ordain({"run", "scenarios/mutants/raft/nack_overwrites.json"});
  EXPECT_TRUE(has(run.out, "\nrepeats    from ")) << run.out;
  EXPECT_TRUE(has(run.out, " AppendEntriesReply")) << run.out;
}

TEST(Run, TheCommandThatReplaysItQuotesWhatAShellWouldChange) {
  const Finished run = ordain({"run", kHappy, "--set", R"(/expect={"verdict":"pass"})"});
  EXPECT_TRUE(run.out.ends_with(R"(--seed 1 --set '/expect={"verdict":"pass"}')"
                                "\n"))
      << run.out;
}

TEST(Run, WritesOneJsonObjectWithTheFixedKeysInOrder) {
  const Finished run = ordain({"run", kCorrupted, "--format", "json"});
  const ordered_json report = ordered_json::parse(run.out);
  EXPECT_EQ(keys_of(report),
            (std::vector<std::string>{
                "scenario",   "protocol",        "seed",    "digest",   "verdict",    "expected",
                "violations", "virtual_time_ns", "events",  "messages", "operations", "faults",
                "probes",     "liveness",        "swarm",   "verified", "replay",     "wall_ms",
                "status",     "reasons",         "summary", "engine"}));
  EXPECT_EQ(keys_of(report["violations"][0]),
            (std::vector<std::string>{"property", "reason", "event", "virtual_time_ns", "node",
                                      "fingerprint"}));
  EXPECT_EQ(keys_of(report["messages"]),
            (std::vector<std::string>{"sent", "delivered", "dropped", "duplicated", "unhandled"}));
  EXPECT_EQ(keys_of(report["operations"]),
            (std::vector<std::string>{"invoked", "ok", "failed", "indeterminate"}));
  EXPECT_EQ(report["seed"], "7");
  EXPECT_EQ(report["digest"].get<std::string>().size(), 32u);
  EXPECT_EQ(report["verdict"], "violation");
  EXPECT_EQ(report["expected"], true);
  EXPECT_EQ(report["violations"][0]["node"], "n1");
  EXPECT_TRUE(report["wall_ms"].is_number_integer());
}

TEST(Run, KeepsStdoutForTheObjectAlone) {
  const Finished run = ordain({"run", kHappy, "--format", "json", "--verbose"});
  EXPECT_TRUE(json::accept(run.out)) << run.out;
  EXPECT_TRUE(has(run.err, "send Ping to n2")) << "what is for people goes to stderr";
}

TEST(Run, TextAndJsonAgreeOnTheDigestWhateverElseIsAsked) {
  const json report = json::parse(ordain({"run", kRaft, "--format", "json"}).out);
  const std::string digest = report["digest"];
  EXPECT_TRUE(has(ordain({"run", kRaft}).out, digest));
  EXPECT_TRUE(has(ordain({"run", kRaft, "--verbose"}).out, digest));
  EXPECT_TRUE(has(ordain({"run", kRaft, "--quiet", "--verify"}).out, digest));
}

TEST(Run, AnswersQuietlyInOneLine) {
  const Finished run = ordain({"run", kCorrupted, "--quiet"});
  EXPECT_EQ(std::count(run.out.begin(), run.out.end(), '\n'), 1);
  EXPECT_TRUE(run.out.starts_with("PASSED: corrupted, seed 7: "));
  EXPECT_TRUE(has(run.out, " is violated, as the scenario expects; "));
}

TEST(Run, DrawsASeedWhereNoneIsGivenAndSaysWhich) {
  TemporaryFolder folder;
  const std::string path = folder.file("s.json", R"({"name":"s","protocol":"ping","nodes":2})");
  const json one = json::parse(ordain({"run", path, "--format", "json"}).out);
  const json two = json::parse(ordain({"run", path, "--format", "json"}).out);
  EXPECT_NE(one["seed"], two["seed"]);
  const json again =
      json::parse(ordain({"run", path, "--format", "json", "--seed", one["seed"]}).out);
  EXPECT_EQ(again["digest"], one["digest"]);
}

TEST(Run, ColoursOnlyATerminalThatWantsThem) {
  ProcessOptions terminal;
  terminal.terminal = true;
  terminal.environment = {"TERM=xterm", "NO_COLOR="};
  EXPECT_TRUE(has(ordain({"run", kHappy}, terminal).out, "\x1b["));
  EXPECT_FALSE(has(ordain({"run", kHappy, "--color", "never"}, terminal).out, "\x1b["));
  EXPECT_FALSE(has(ordain({"run", kHappy}).out, "\x1b["));
  EXPECT_TRUE(has(ordain({"run", kHappy, "--color", "always"}).out, "\x1b["));
  terminal.environment = {"TERM=xterm", "NO_COLOR=1"};
  EXPECT_FALSE(has(ordain({"run", kHappy}, terminal).out, "\x1b["));
}

TEST(Run, WritesTheTraceInTheFormatOfItsEnding) {
  TemporaryFolder folder;
  const auto trace = [&](const std::string& name) {
    EXPECT_EQ(ordain({"run", kRaft, "--quiet", "--trace", folder.path(name)}).status, 0);
    return read_text(folder.path(name));
  };
  const json report = json::parse(ordain({"run", kRaft, "--format", "json"}).out);
  const std::string ndjson = trace("t.ndjson");
  EXPECT_EQ(std::count(ndjson.begin(), ndjson.end(), '\n'), report["events"].get<int64_t>());
  const json perfetto = json::parse(trace("t.perfetto.json"));
  EXPECT_EQ(perfetto["otherData"]["digest"], report["digest"]);
  EXPECT_TRUE(trace("t.shiviz.log").starts_with("(?<event>.*)\\n"));
  EXPECT_TRUE(trace("t.mmd").starts_with("sequenceDiagram\n"));
}

TEST(Run, WritesTheClientsHistory) {
  TemporaryFolder folder;
  const std::string edn = folder.path("h.edn");
  const std::string ndjson = folder.path("h.ndjson");
  const json report = json::parse(ordain({"run", kRaft, "--format", "json", "--history", edn}).out);
  EXPECT_EQ(ordain({"run", kRaft, "--quiet", "--history", ndjson}).status, 0);
  const std::string text = read_text(edn);
  size_t invocations = 0;
  for (size_t at = 0; (at = text.find(":type :invoke", at)) != text.npos; ++at) ++invocations;
  EXPECT_EQ(invocations, report["operations"]["invoked"].get<size_t>());
  EXPECT_TRUE(read_text(ndjson).starts_with(R"({"index":0,)"));
}

TEST(Run, RefusesAFileThatItCannotWriteBeforeItRuns) {
  TemporaryFolder folder;
  for (const char* option : {"--trace", "--history", "--save-repro"}) {
    const Finished run = ordain({"run", kHappy, option, folder.path("missing/x.ndjson")});
    EXPECT_EQ(run.status, 2);
    EXPECT_EQ(run.out, "") << "nothing ran";
    EXPECT_TRUE(has(run.err, option)) << run.err;
    EXPECT_TRUE(has(run.err, "No such file or directory")) << run.err;
  }
}

TEST(Run, RunsManySeedsAndReportsOnlyWhatIsUnusual) {
  const Finished run = ordain({"run", kHappy, "--seeds", "1..50", "--verify"});
  EXPECT_EQ(run.status, 0);
  EXPECT_TRUE(has(run.out, "PASSED: happy, seeds 1 to 50: 50 passed, 0 failed"));
  EXPECT_TRUE(has(run.out, "determinism check: 50 of 50 runs"));
  const json report =
      json::parse(ordain({"run", kCorrupted, "--runs", "20", "--seed", "100", "--format", "json",
                          "--set", R"(/expect={"verdict":"pass"})"})
                      .out);
  EXPECT_EQ(report["runs"], 20);
  EXPECT_EQ(report["first_seed"], "100");
  EXPECT_EQ(report["last_seed"], "119");
  EXPECT_EQ(report["expected"].get<int>() + report["unexpected"].get<int>(), 20);
  EXPECT_GT(report["unexpected"].get<int>(), 0);
  EXPECT_EQ(report["failures"].size(), report["unexpected"].get<size_t>());
}

TEST(Run, ManySeedsEndWithOneWhenASingleOneDisappoints) {
  const Finished run =
      ordain({"run", kCorrupted, "--seeds", "1..20", "--set", R"(/expect={"verdict":"pass"})"});
  EXPECT_EQ(run.status, 1);
  EXPECT_TRUE(has(run.out, "answers_are_prompted violated at "));
  const size_t again = run.out.find("\nreproduce  ordain run ");
  ASSERT_NE(again, std::string::npos);
  const std::string line = run.out.substr(again + 1, run.out.find('\n', again + 1) - again);
  EXPECT_TRUE(std::regex_search(line, std::regex(R"( --seed [1-9][0-9]* --set )"))) << line;
  EXPECT_TRUE(line.ends_with("'/expect={\"verdict\":\"pass\"}'\n")) << line;
}

TEST(Run, ManySeedsSayWhyARunWasUndecidedAsOneDoes) {
  const std::vector<std::string> limited{"--format", "json", "--set", R"(/limits={"events":5})"};
  const auto report = [&](std::vector<std::string> command) {
    command.insert(command.end(), limited.begin(), limited.end());
    return ordered_json::parse(ordain(command).out);
  };
  const auto one = report({"run", kHappy, "--seed", "2"});
  const auto failures = report({"run", kHappy, "--seeds", "2..3"})["failures"];
  ASSERT_EQ(failures.size(), 2u);
  EXPECT_EQ(failures[0]["verdict"], "undecided");
  EXPECT_EQ(failures[0]["undecided"], "the run was given up at its limit of events");
  EXPECT_EQ(failures[0]["undecided"], one["undecided"]);
  const auto violated =
      ordered_json::parse(ordain({"run", kCorrupted, "--seeds", "1..20", "--format", "json",
                                  "--set", R"(/expect={"verdict":"pass"})"})
                              .out)["failures"];
  ASSERT_FALSE(violated.empty());
  EXPECT_FALSE(violated[0].contains("undecided")) << "there is nothing to give a reason for";
}

// What a protocol's many features were never asked for is no part of the story.
TEST(Run, CountsManyProbesThatWereNeverHitAndTheJsonNamesThem) {
  const auto report = [](std::vector<std::string> more) {
    more.insert(more.begin(),
                {"run", kRaft, "--set", "/config/check_quorum=true", "--set",
                 "/config/stickiness=true", "--set", "/config/snapshot/every=100000"});
    return ordain(more).out;
  };
  const std::string told =
      std::regex_replace(report({"--seeds", "7..8"}), std::regex(R"(\s+)"), " ");
  const auto probes =
      ordered_json::parse(report({"--seeds", "7..8", "--format", "json"}))["probes"];
  const auto missed = std::count(probes.begin(), probes.end(), 0);
  EXPECT_TRUE(has(told, "not reached: " + std::to_string(missed) + " probes (--format json"))
      << told;
  EXPECT_EQ(probes["leader_elected"], 2);
  EXPECT_TRUE(has(report({"--timeline"}), "\nunreached  a duplicate command"));
}

// Whoever has keys in a file need not write a scenario around them.
TEST(Run, ASettingTakesTheLinesOfAFile) {
  TemporaryFolder folder;
  const std::string words = folder.file("words.txt", "ada\r\n\"grace\"\nturing\n");
  const auto report = [](const std::string& given) {
    return ordain(
        {"run", "scenarios/ring_store/given_keys.json", "--set", "/config/given=" + given});
  };
  const Finished run = report("@" + words);
  EXPECT_TRUE(has(run.out, "places 3 requests")) << run.out << run.err;
  const std::string digest = run.out.substr(run.out.find("digest"), 43);
  EXPECT_TRUE(has(report(R"(["ada","\"grace\"","turing"])").out, digest)) << run.out;
  const Finished missing = report("@" + words + "x");
  EXPECT_EQ(missing.status, 2);
  EXPECT_TRUE(has(missing.err, "there is no such file")) << missing.err;
}

TEST(Run, AnInterruptEndsManySeedsWithWhatWasDone) {
  ProcessOptions options;
  options.signal_at_first_output = SIGINT;  // the first seed that disappoints prints a line
  const Finished run = ordain(
      {"run", kHappy, "--seeds", "1..1000000000", "--set", R"(/expect={"verdict":"undecided"})"},
      options);
  EXPECT_EQ(run.status, 130);
  EXPECT_TRUE(has(run.out, "INTERRUPTED: ")) << run.out;
}

TEST(Run, AnInterruptEndsALongRun) {
  ProcessOptions options;
  options.signal_at_first_output = SIGINT;
  const Finished run = ordain({"run", kRaft, "--set", "/duration=3600s"}, options);
  EXPECT_EQ(run.status, 130);
  EXPECT_TRUE(has(run.err, "interrupted")) << run.err;
}

}  // namespace
}  // namespace ordain::test
