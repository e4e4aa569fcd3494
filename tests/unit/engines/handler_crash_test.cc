// The command line of a user's program, whose handlers crash or misuse their disks.
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <set>
#include <sstream>

#include "sim/scenario/json_reader.h"
#include "tests/support/process.h"
#include "tests/unit/engines/fragile_protocol.h"
#include "tools/cli/program.h"

namespace ordain {
namespace {

class UserProgram : public testing::Test {
 protected:
  void write(const std::string& config, const std::string& more = "") const {
    folder_.file("s.json", R"({"protocol": "fragile", "nodes": 2, "seed": 1, "duration": "200ms",
        "faults": [{"at": "100ms", "crash": "n2", "for": "10ms"}], "explore": {"crashes": 1},
        "config": {)" + config +
                               "}" + more + "}");
  }

  // Runs the command in a child process. Returns its output with single spaces between words.
  std::string output(
      const std::string& command, int expected, void (*prepare)() = [] {}) const {
    std::fflush(nullptr);
    const pid_t child = fork();
    if (child == 0) {
      const rlimit no_core{0, 0};
      setrlimit(RLIMIT_CORE, &no_core);
      if (chdir(folder_.path("").c_str()) != 0 || std::freopen("out", "w", stdout) == nullptr)
        _exit(99);
      dup2(STDOUT_FILENO, STDERR_FILENO);
      std::vector<std::string> words = words_of("app " + command);
      std::vector<char*> argv;
      argv.reserve(words.size());
      for (std::string& word : words) argv.push_back(word.data());
      prepare();
      _exit(program(static_cast<int>(argv.size()), argv.data(), test::register_fragile));
    }
    int status = 0;
    waitpid(child, &status, 0);
    std::string out;
    for (const std::string& word : words_of(test::read_text(folder_.path("out"))))
      out += word + " ";
    EXPECT_EQ(WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status), expected)
        << command << ": " << out;
    return out;
  }

  void expect_says(const std::string& command, int status, const std::string& text) const {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, text, output(command, status)) << command;
  }

  void expect_every_command_says(const std::string& text) const {
    for (const std::string format : {"", " --format json"}) {
      expect_says("run s.json --save-repro r.json" + format, 1, text);
      expect_says("replay r.json --strict" + format, 0, text);
      expect_says("shrink r.json --out small.json" + format, 0, text);
      expect_says("replay small.json --strict" + format, 0, text);
      expect_says("fuzz s.json --runs 3 --seed 1 --jobs 2" + format, 1, text);
      expect_says("explore s.json" + format, 1, text);
    }
  }

  Value saved(const std::string& name) const {
    return *read_json(test::read_text(folder_.path(name)), name).find("repro");
  }

 private:
  static std::vector<std::string> words_of(const std::string& text) {
    std::istringstream in(text);
    return {std::istream_iterator<std::string>(in), {}};
  }

  test::TemporaryFolder folder_;
};

class HandlerCrash : public UserProgram {
  void SetUp() override {
#ifdef __has_feature
#if __has_feature(address_sanitizer)
    GTEST_SKIP() << "the sanitizer reports crashes itself";
#endif
#endif
  }
};

TEST_F(HandlerCrash, EveryCommandNamesTheNodeTheCauseAndTheHandler) {
  for (const auto& [does, cause] :
       std::map<std::string, std::string>{{"null", "crashed with SIGSEGV"},
                                          {"scribble", "crashed with SIGSEGV"},
                                          {"abort", "crashed with SIGABRT"},
                                          {"divide", "crashed with SIGFPE"},
                                          {"recurse", "overflowed its stack"}}) {
    write(R"("does": ")" + does + '"');
    expect_every_command_says("n2 " + cause + " in Door::on(Knock)");
  }
}

#ifdef __GLIBC__
TEST_F(HandlerCrash, AnAssertionIsQuoted) {
  write(R"("does": "assertion")");
  expect_every_command_says("n2 failed the assertion `mistake != Mistake::assertion` at fragile_");
}
#endif

TEST_F(HandlerCrash, EachHandlerHasItsOwnFingerprint) {
  std::set<std::string> fingerprints;
  for (const auto& [in, name] :
       std::map<std::string, std::string>{{"message", "on(Knock)"},
                                          {"timer", "on_timer(tick)"},
                                          {"start", "on_start()"},
                                          {"recover", "recover()"},
                                          {"liveness", "on_liveness_phase()"}}) {
    write(R"("in": ")" + in + '"', R"(, "liveness": true)");
    expect_says("run s.json --save-repro r.json", 1, "in Door::" + name);
    if (in != "liveness") expect_says("explore s.json", 1, "in Door::" + name);
    EXPECT_TRUE(fingerprints.insert(saved("r.json").find("fingerprint")->text).second) << in;
  }
}

TEST_F(HandlerCrash, ShrinksToTheStepsThatLeadToIt) {
  write(R"("in": "recover")");
  output("run s.json --save-repro r.json", 1);
  expect_says("shrink r.json --out small.json", 0, "n2 restarts");
  EXPECT_LE(std::stoi(saved("small.json").find("shrunk")->find("steps")->text), 3);
}

TEST_F(HandlerCrash, AMessageToItselfIsAStepIfItsHandlerCrashes) {
  write(R"("in": "own_message")");
  expect_says("run s.json --save-repro r.json", 1, "n2 receives Knock from");
  expect_says("shrink r.json --out small.json", 0, "n2 receives Knock from");
}

TEST_F(HandlerCrash, ShowsTheStateBeforeTheHandler) {
  write(R"("in": "timer")");
  expect_says("run s.json --state n2", 1, "ticks 1 ");
}

TEST_F(HandlerCrash, ACampaignSurvivesADestroyedHeap) {
  write(R"("does": "overrun")");
  expect_says("fuzz s.json --runs 3 --seed 1", 1, "no_crash");
}

TEST_F(HandlerCrash, ACampaignIsReportedOnceIfRepeatingItsFailureEndsTheProcess) {
  write(R"("does": "wear")");
  expect_says("fuzz s.json --runs 1 --seed 1", 1, "n2 crashed with SIGSEGV in Door::on(Knock)");
  const std::string text = output("fuzz s.json --runs 1 --seed 1 --no-shrink --out again", 1);
  EXPECT_EQ(text.find("FAILED"), text.rfind("FAILED"));
  expect_says("fuzz s.json --runs 1 --seed 1 --out third", 1, "corrupted memory");
}

TEST_F(HandlerCrash, AProgramKeepsItsOwnSignalHandler) {
  write("");
  output("run s.json", 42, [] { std::signal(SIGSEGV, [](int) { _exit(42); }); });
}

TEST_F(HandlerCrash, ARunThatWasSavedWithoutADigestStillReplays) {
  write("", R"(, "expect": {"verdict": "violation"}, "repro": {"property": "no_crash",
      "fingerprint": "0000000000000000", "engine": "0.11",
      "limits": {"time": "60s", "memory_mb": 2048}})");
  expect_says("replay s.json --strict", 0, "no_crash");
}

// With the longest latency, the write reaches the disk only in the crash.
TEST_F(UserProgram, AWrongAppendNamesTheNodeTheAreaAndBothIndexes) {
  const std::string gap =
      "in disk area journal, n2 appended at index 5, but the log's next index is 2";
  for (const std::string latency : {"0ms", "1ms", "1s"}) {
    write(R"("does": "gap")",
          R"(, "overrides": {"disk n2#1 lost": 0}, "disk": {"latency": ")" + latency + "\"}");
    expect_every_command_says(gap);
  }
  write(R"("does": "overwrite", "in": "start")");
  expect_every_command_says("at index 1, but the log's next index is 2: to replace records");
}

TEST_F(UserProgram, AMessageToAnUnknownNodeNamesItsType) {
  write(R"("does": "wrong_receiver")");
  expect_says("run s.json", 1, "sent Knock to an id that no node has");
}

TEST_F(UserProgram, OtherMisusesOfTheDiskNameTheMistake) {
  write(R"("does": "gap", "disk": false)");
  expect_every_command_says("n2 uses a disk, but has none");
  write(R"("does": "wrong_type")");
  expect_says("run s.json", 1, "as<Knock>() was called on a payload that holds nothing");
}

}  // namespace
}  // namespace ordain
