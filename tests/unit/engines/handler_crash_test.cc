// The command line of a user's program, whose handlers crash or misuse their disks.
#include <fcntl.h>
#include <ordain/explore.h>
#include <ordain/run.h>
#include <regex.h>

#include <csignal>
#include <filesystem>
#include <set>

#include "sim/scenario/loader.h"
#include "tests/support/paths.h"
#include "tests/unit/engines/user_program.h"

namespace ordain {
namespace {

class HandlerCrash : public UserProgram {
  void SetUp() override {
#ifdef __has_feature
#if __has_feature(address_sanitizer)
    GTEST_SKIP() << "the sanitizer reports crashes itself";
#endif
#endif
  }
};

struct Death {
  const char* mistake;
  const char* reason;  // which the handler's name follows
  bool has_signal_handlers = false;
};

constexpr auto kDeaths = std::to_array<Death>({
    {"null", "n2 crashed with SIGSEGV"},
    {"scribble", "n2 crashed with SIGSEGV"},
    {"overrun", "n2 crashed with SIGSEGV"},
    {"abort", "n2 crashed with SIGABRT"},
    {"terminate", "n2 crashed with SIGABRT"},
    {"double_free", "n2 crashed with SIGABRT"},
    {"divide", "n2 crashed with SIGFPE"},
    {"trap", "n2 crashed with SIGTRAP"},
    {"recurse", "n2 overflowed its stack"},
    {"assertion",
     "n2 failed the assertion `mistake != Mistake::assertion` at fragile_protocol.cc:[0-9]+"},
    {"exit", R"(n2 called exit\(\))"},
    {"raw_exit", "n2 exited with status 0"},
    {"throw_error", R"(no such term \(thrown by n2)"},
    {"throw_text", R"(bad term \(thrown by n2)"},
    {"throw_number", R"(not a std::exception \(thrown by n2)"},
    {"null", "n2 crashed with SIGSEGV", true},
    {"recurse", "n2 overflowed its stack", true},
    {"assertion", "n2 failed the assertion [^:]*::[^:]*:[0-9]+", true},
});

std::string first_match(const std::string& text, const char* pattern) {
  regex_t compiled;
  regmatch_t match{};
  regcomp(&compiled, pattern, REG_EXTENDED);
  EXPECT_EQ(regexec(&compiled, text.c_str(), 1, &match, 0), 0) << pattern << " in " << text;
  regfree(&compiled);
  return text.substr(match.rm_so, match.rm_eo - match.rm_so);
}

void handle_signals_in_program() {
  for (const int signal : {SIGSEGV, SIGABRT}) {
    std::signal(signal, [](int) {
      constexpr std::string_view kText = "own backtrace\n";
      _exit(::write(STDERR_FILENO, kText.data(), kText.size()) > 0 ? 42 : 43);
    });
  }
}

class HandlerDeath : public HandlerCrash, public testing::WithParamInterface<Death> {};

// The handler holds a global lock, so a process in which it has crashed would hang.
TEST_P(HandlerDeath, EveryCommandNamesTheNodeTheCauseAndTheHandler) {
  const Death& death = GetParam();
  if (death.has_signal_handlers) before_each_command(handle_signals_in_program);
  write(std::string(R"("locks": true, "does": ")") + death.mistake + '"');
  const std::string text =
      first_match(output("run s.json", 1), death.reason) + " in Door::on(Knock)";
  expect_every_command_says(text);
  EXPECT_LT(steps_in("small.json", "shrunk"), steps_in("small.json", "original"));
}

INSTANTIATE_TEST_SUITE_P(Each, HandlerDeath, testing::ValuesIn(kDeaths), [](const auto& each) {
  return std::string(each.param.mistake) + (each.param.has_signal_handlers ? "_handled" : "");
});

TEST_F(HandlerCrash, OtherFormatsAndOptionsNameItToo) {
  write(R"("locks": true)");
  const std::string text = "n2 crashed with SIGSEGV in Door::on(Knock)";
  expect_every_command_says(text, " --format json");
  for (const char* options : {"--verify", "--why", "--runs 3 --jobs 1", "--runs 3 --jobs 2"})
    expect_says(std::string("run s.json ") + options, 1, text);
}

// The process that skips the handler must still learn what the handler has asked.
TEST_F(HandlerCrash, ACrashThatDependsOnTheHandlersOwnChoiceReplays) {
  const std::string text = "n2 crashed with SIGSEGV in Door::on(Knock)";
  write(R"("in": "pick")");
  expect_every_command_says(text);
  output("explore s.json --save-repro path.json", 1);
  expect_says("replay path.json --strict", 0, text);
  write(R"("in": "buggify")", R"(, "buggify": "25%")");
  expect_says("fuzz s.json --runs 8 --seed 1", 1, "shrunk");
}

TEST_F(HandlerCrash, AByzantineServerThatCrashesFallsSilent) {
  write(R"("locks": true)");
  const std::string faulty = R"( s.json --set /faults/0={"at":"1ms","byzantine":"n2"})";
  expect_says("run" + faulty + " --verify", 4, "n2's code fails, and that copy of it stops");
  expect_says("run" + faulty + " --runs 2", 4, "0 failed");  // the protocol has no property
}

// The first crash is in the caller's process, which never makes that call again.
TEST_F(HandlerCrash, TheLibraryReturnsNoCrash) {
  const auto use_library = [this](bool is_described) {
    Registry registry;
    test::register_fragile(registry);
    const Scenario scenario = load_scenario(test::read_text(path("s.json")), "s.json", registry);
    api::RunOptions options;
    options.verify = options.explain = options.number_steps = true;
    const api::RunOutcome run = api::run(registry, scenario, options);
    bool is_right = run.status == api::Status::failed && run.violation()->property == "no_crash";
    const api::RunOutcome again = api::run(registry, scenario);
    if (is_described) {
      is_right &= again.digest() == run.digest() &&
                  api::explore(registry, scenario, {}).status == api::Status::failed;
    } else {
      is_right &= again.status == api::Status::undecided;
    }
    _exit(is_right ? test::fragile_mistakes.load() : 99);
  };
  write("");
  EXPECT_EXIT(use_library(true), testing::ExitedWithCode(1), "");
  write(R"("locks": true)");
  EXPECT_EXIT(use_library(false), testing::ExitedWithCode(1), "");
}

TEST_F(HandlerCrash, TheLibrarysModelCheckerReturnsACrashUnderALock) {
  write(R"("locks": true)");
  Registry registry;
  test::register_fragile(registry);
  const Scenario scenario = load_scenario(test::read_text(path("s.json")), "s.json", registry);
  EXPECT_EXIT(_exit(static_cast<int>(api::explore(registry, scenario, {}).status)),
              testing::ExitedWithCode(1), "");
}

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
  EXPECT_LE(steps_in("small.json", "shrunk"), 3);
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

TEST_F(HandlerCrash, ACampaignSurvivesAHandlerThatCorruptsTheHeapAndReturns) {
  write(R"("does": "small_overrun")");
  expect_says("fuzz s.json --runs 3 --seed 1", 1, "FAILED");
}

TEST_F(HandlerCrash, ACampaignIsReportedIfRepeatingItsFailureEndsTheProcess) {
  write(R"("does": "wear")");
  const std::string text = output("fuzz s.json --runs 1 --seed 1", 1);
  for (const char* part :
       {"n2 crashed with SIGSEGV in Door::on(Knock)", "repeating a failing run crashed"})
    EXPECT_PRED_FORMAT2(testing::IsSubstring, part, text);
}

TEST_F(HandlerCrash, ACrashThatNeedsAnEarlierRunIsNotHidden) {
  write(R"("does": "second_run")");
  expect_says("run s.json --runs 2 --seed 1 --jobs 1", 1, "runs may share state");
  expect_says("fuzz s.json --runs 2 --seed 1 --jobs 1", 3, "differed when repeated");
}

TEST_F(HandlerCrash, ShrinkingSurvivesACandidateThatEndsItsProcess) {
  write(R"("does": "smaller_cluster")");
  expect_says("fuzz s.json --runs 1 --seed 1 --jobs 2 --nodes 3 --shrink-replays 20", 1, "shrunk");
}

TEST_F(HandlerCrash, AHandlerReadsAndWritesItsFilesOnce) {
  write(R"("does": "read_file")");
  before_each_command([] {
    dup2(open("s.json", O_RDONLY), test::kFragileInput);
    dup2(creat("log", 0600), test::kFragileLog);
  });
  output("run s.json --format json", 4);
  EXPECT_EQ(test::read_text(path("log")), "{\"");
}

TEST_F(HandlerCrash, ACrashOutsideAHandlerNamesTheLastOne) {
  write(R"("does": "poison")");  // destroying the node crashes
  expect_says("run s.json", 1, "outside a handler; the last was Door::");
  expect_says("fuzz s.json --runs 2 --seed 1", 1, "outside a handler; the last was Door::");
}

TEST_F(HandlerCrash, EachSubcommandNamesAHandlerThatHangs) {
  write(R"("does": "spin")", R"(, "limits": {"handler_time": "20ms"})");
  const std::string reason = "n2 hangs in Door::on(Knock)";
  expect_says("run s.json --save-repro r.json", 1, "no_hang is violated: " + reason);
  expect_says("replay r.json --strict", 0, reason);
  expect_says("replay r.json --expect-pass", 1, reason);
  expect_says("shrink r.json", 1, "hangs, so it cannot be shrunk");
  expect_says("replay r.json --why --format json", 0, R"("runs":0,)");
  expect_says("run s.json --runs 1 --jobs 2", 1, reason);
  expect_says("explore s.json --save-repro e.json", 1, reason);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "handler_time", test::read_text(path("e.json")));
  expect_says("fuzz s.json --runs 1 --seed 1", 1, "in Door::on(Knock) of n2");
}

TEST_F(HandlerCrash, AProgramsOwnSignalHandlerPrintsOnce) {
  write("");
  before_each_command(handle_signals_in_program);
  const std::string text = output("run s.json --why", 1);
  EXPECT_NE(text.find("own backtrace"), text.npos);
  EXPECT_EQ(text.find("own backtrace"), text.rfind("own backtrace"));
}

TEST_F(HandlerCrash, AnExceptionThatRelease012SavedAsACrashStillReplays) {
  const std::string folder =
      test::source_dir() + "/tests/released/0.12/quirks/foreign_exceptions_abort";
  for (const char* name : {"run.json", "fuzz.json"}) {
    std::filesystem::copy(folder + "/" + name, path(name));
    expect_says(std::string("replay --strict ") + name, 0, "no_crash");
  }
}

TEST_F(HandlerCrash, ARunThatWasSavedWithoutADigestStillReplays) {
  write("", R"(, "expect": {"verdict": "violation"}, "repro": {"property": "no_crash",
      "fingerprint": "0000000000000000", "engine": "0.11",
      "limits": {"time": "60s", "memory_mb": 2048}})");
  expect_says("replay s.json --strict", 0, "no_crash: n2 crashed with SIGSEGV in Door::on(Knock)");
  expect_says("shrink s.json", 1, "cannot be shrunk");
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
  expect_says("run s.json", 1, "sent Knock to an id that no node has: NodeId(77)");
}

TEST_F(UserProgram, OtherMisusesOfTheDiskNameTheMistake) {
  write(R"("does": "gap", "disk": false)");
  expect_every_command_says("n2 uses a disk, but has none");
  write(R"("does": "wrong_type")");
  expect_says("run s.json", 1, "as<Knock>() was called on a payload that holds nothing");
}

}  // namespace
}  // namespace ordain
