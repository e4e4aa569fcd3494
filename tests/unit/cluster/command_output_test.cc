// How the output of test runners tells a lone command's failures apart. The outputs are shortened.
#include <gtest/gtest.h>

#include <sstream>

#include "protocols/cluster/jobs/lone_command.h"
#include "sim/scenario/lone_command.h"

namespace ordain::cluster {
namespace {

using Labels = std::vector<std::string>;

Violation failure_with(const std::string& output, ProgramEnd how = ProgramEnd::exited) {
  CommandOutput reader;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) reader.take(line);
  ProgramOutput end;
  end.end = how;
  end.why_ended = how == ProgramEnd::exited ? "exited with status 1" : "was killed by SIGSEGV";
  const NodeError error =
      how == ProgramEnd::running ? reader.overdue(seconds(9)) : reader.failed_exit(end, seconds(1));
  Report report;
  report.violated(error.property(), error.what(), 0, Time{}, kNoNode, error.signature());
  return report.violations().front();
}

Labels tests_in(const std::string& output, ProgramEnd how = ProgramEnd::exited) {
  return failing_tests_of(failure_with(output, how));
}

std::string repeated(const std::string& text, int times) {
  std::string out;
  for (int i = 0; i < times; ++i) out += text;
  return out;
}

TEST(CommandOutput, ReadsGoWithAndWithoutVerboseOutput) {
  EXPECT_EQ(tests_in(R"(--- FAIL: TestSub (0.00s)
    --- FAIL: TestSub/port_4711 (0.00s)
        a_test.go:4: one
        a_test.go:5: bad
        logger.go:70: shutting down
--- FAIL: TestBare (0.00s)
FAIL)"),
            (Labels{"TestBare", "TestSub at a_test.go:5"}));
  EXPECT_EQ(tests_in(R"(=== RUN   TestLogs
    a_test.go:3: fine
--- PASS: TestLogs (0.00s)
=== RUN   TestSub
=== RUN   TestSub/x
    a_test.go:5: bad
=== RUN   TestSub/y
    a_test.go:6: good
--- FAIL: TestSub (0.00s)
    --- FAIL: TestSub/x (0.00s)
    --- PASS: TestSub/y (0.00s)
FAIL)"),
            Labels{"TestSub at a_test.go:5"});
}

TEST(CommandOutput, FindsTheLineOfAPanicInGo) {
  const std::string stack =
      "goroutine 19 [running]:\npanic({0x508fe0, 0x552100})\n"
      "\t/go/src/runtime/panic.go:884 +0x212\n"
      "lab.TestMap.func1(0x0?)\n\t/lab/a_test.go:6 +0x27\n"
      "lab.TestMap()\n\t/lab/a_test.go:9 +0x27\n";
  EXPECT_EQ(
      tests_in("--- FAIL: TestMap (0.00s)\npanic: nil map [recovered]\n\tpanic: nil map\n" + stack),
      Labels{"TestMap at a_test.go:6"});
  EXPECT_EQ(tests_in("--- FAIL: TestOther (0.00s)\npanic: boom\n" + stack),
            (Labels{"TestOther", "a goroutine at a_test.go:6"}));
}

TEST(CommandOutput, KeepsTheGoroutinesThatExplainATimeout) {
  const std::string waiter =
      "goroutine 20 [semacquire]:\nsync.runtime_SemacquireMutex(0x0?)\n"
      "\t/go/sema.go:77 +0x25\nsync.(*Mutex).Lock(...)\n\t/go/mutex.go:90\n"
      "x.org/raft.(*Log).Get(0x0?)\n\t/raft/log.go:9 +0x31\n"
      "created by x.org/raft.Start\n\t/raft/raft.go:10 +0x5a\n\n";
  const std::string runner = "testing.tRunner(0x1, 0x2)\n\t/go/testing.go:1446 +0x10b\n\n";
  const Violation failure = failure_with(
      "panic: test timed out after 1s\n\ngoroutine 1 [chan receive]:\ntesting.(*T).Run(0x1, "
      "{0x2})\n"
      "\t/go/testing.go:1494 +0x37a\nx.org/raft.TestLock(0x0)\n\t/raft/a_test.go:3\n" +
      runner + "goroutine 7 [select]:\n" +
      repeated("x.org/raft.await(0x1)\n\t/raft/a_test.go:15\n", 99) +
      "x.org/raft.TestLock.func1(0x0)\n\t/raft/a_test.go:21 +0x1\n" + runner + waiter + waiter +
      repeated("goroutine 9 [sleep]:\nx.org/raft.tick()\n\t/raft/raft.go:5\n\n", 50) + "FAIL kv\n");
  EXPECT_EQ(failing_tests_of(failure), Labels{"TestLock (stuck) at a_test.go:21"});
  const std::string await = "    raft.await at a_test.go:15\n";
  EXPECT_EQ(failure.reason.substr(failure.reason.find("Its output")),
            "Its output:\n  panic: test timed out after 1s\n  FAIL kv\n"
            "The stacks of 53 of its 54 goroutines:\n"
            "  goroutine 7 [select]:\n" +
                repeated(await, 6) + "    ...\n" + repeated(await, 4) +
                "    raft.TestLock.func1 at a_test.go:21\n"
                "  goroutine 20 [semacquire]: (and 1 more with this stack)\n"
                "    sync.(*Mutex).Lock\n    raft.(*Log).Get at log.go:9\n"
                "  goroutine 9 [sleep]: (and 49 more with this stack)\n    raft.tick at raft.go:5");
}

TEST(CommandOutput, ShowsTheGoroutinesOfATestBeforeOthersAndSleepersLast) {
  const auto goroutine = [](const std::string& call, const std::string& function,
                            const std::string& creator) {
    return "goroutine 5 [waiting]:\n" + call + "(0x1)\n\t/go/a.go:1\nkv." + function +
           "()\n\t/kv/kv.go:2\ncreated by kv.F in goroutine 1\n\t/kv/" + creator + ":3\n\n";
  };
  std::string dump = "panic: test timed out after 1s\n";
  for (const char letter : std::string("abcdefghi")) {
    dump += goroutine("time.Sleep", std::string("tick_") + letter, "kv_test.go");
    dump += goroutine("sync.(*Cond).Wait", std::string("apply_") + letter, "kv.go");
  }
  const std::string reason =
      failure_with(dump + goroutine("sync.(*Cond).Wait", "Submit", "kv_test.go")).reason;
  ASSERT_NE(reason.find("tick_a"), reason.npos);
  EXPECT_LT(reason.find("kv.Submit at kv.go:2"), reason.find("apply_a"));
  EXPECT_LT(reason.find("apply_a"), reason.find("tick_a"));
}

TEST(CommandOutput, ReadsPytestWithAndWithoutTracebacks) {
  const std::string summary =
      "==== short test summary info ====\n"
      "FAILED test_a.py::test_p[1] - KeyError: 3\n"
      "FAILED test_a.py::T::test_u - AssertionError: 1 != 2\n";
  EXPECT_EQ(tests_in(R"(==== FAILURES ====
____ test_p[1] ____
>       helper()
tests/test_a.py:6: in test_p
_ _ _ _ _
E   KeyError: 3
helper.py:2: KeyError
____ T.test_u ____
E       AssertionError: 1 != 2
test_a.py:9: AssertionError
)" + summary),
            (Labels{"T.test_u at test_a.py:9", "test_p at test_a.py:6"}));
  EXPECT_EQ(tests_in(summary), (Labels{"test_a.py::T::test_u", "test_a.py::test_p"}));
}

TEST(CommandOutput, ReadsPytestWithLinesAndSubtests) {
  EXPECT_EQ(tests_in(R"(==== ERRORS ====
____ ERROR at setup of test_e ____
E   RuntimeError: no disk
==== FAILURES ====
/lab/a.py:6: assert 1 == 0
==== short test summary info ====
FAILED a.py::test_p[1] - assert 1 == 0
SUBFAILED[b c] (i=0) a.py::T::test_u - AssertionError: 0 != 5
ERROR a.py::test_e - RuntimeError: no disk)"),
            (Labels{"ERROR at setup of test_e", "a.py::T::test_u", "a.py::test_p"}));
  EXPECT_EQ(tests_in("== FAILURES ==\n__ T.test_u (i=0) __\na.py:9: AssertionError\n"
                     "__ T.test_u [b] (i=1) __\na.py:9: AssertionError\n__ T.test_u __\n"),
            Labels{"T.test_u at a.py:9"});
}

TEST(CommandOutput, ReadsGoogleTestWithoutTimesOrParameters) {
  std::string output, summary = "[  PASSED  ] 0 tests.\n[  FAILED  ] 3 tests, listed below:\n";
  for (const std::string name : {"All/Log.Reads/0", "All/Log.Reads/1", "Map/0.Grows"}) {
    const std::string result = "[  FAILED  ] " + name + ", where it is 1\n";
    output += "[ RUN      ] " + name + "\na.cc:4: Failure\nFailed\n";
    output += result;
    summary += result;
  }
  EXPECT_EQ(tests_in(output + summary), (Labels{"All/Log.Reads at a.cc:4", "Map.Grows at a.cc:4"}));
}

TEST(CommandOutput, ReadsTheSpecReporterOfNode) {
  EXPECT_EQ(tests_in(R"(✖ adds (twice) (1.5ms)
✖ failing tests:
test at a.test.js:3:1
✖ adds (twice) (1.5ms)
  Error: 1 !== 2
      at helper (/lab/a.test.js:2:28)
      at TestContext.<anonymous> (file:///lab/a.test.js:4:3)
test at a.test.js:12:1
✖ slow (11ms)
  'test timed out after 10ms'
test at a.test.js:7:1
✖ later (0.2ms) # not yet
      at TestContext.<anonymous> (/lab/a.test.js:7:42))"),
            (Labels{"adds (twice) at a.test.js:4", "slow at a.test.js:12"}));
}

TEST(CommandOutput, ReadsUnittestBeforeAndAfterPython311) {
  for (const std::string owner : {"a.T", "a.T.test_u"}) {
    EXPECT_EQ(tests_in("ERROR: a log line\n" + std::string(70, '=') + "\nFAIL: test_u (" + owner +
                       R"() (i=3)
Traceback (most recent call last):
  File "/usr/lib/mock.py", line 1369, in patched
  File "/lab/a.py", line 9, in test_u
    check()
  File "/lab/a.py", line 2, in check
AssertionError: 1 != 2)"),
              Labels{"a.T.test_u at a.py:9"});
  }
}

TEST(CommandOutput, ReadsGoogleTestAndNamesTheTestThatHasNotEnded) {
  const std::string output = R"([ RUN      ] Log.Appends
/src/log_test.cc:12: Failure
Expected equality of these values:
/src/log_test.cc:13: Failure
[  FAILED  ] Log.Appends (0 ms)
[ RUN      ] Log.Reads
)";
  EXPECT_EQ(tests_in(output + "[       OK ] Log.Reads (0 ms)\n[  FAILED  ] 1 test, listed below:\n"
                              "[  FAILED  ] Log.Appends\n[  PASSED  ] 1 test.\n"),
            Labels{"Log.Appends at log_test.cc:12"});
  EXPECT_EQ(tests_in(output, ProgramEnd::running),
            (Labels{"Log.Appends at log_test.cc:12", "Log.Reads", "(the command did not exit)"}));
  EXPECT_EQ(tests_in(output, ProgramEnd::killed).back(), "(the command was killed by SIGSEGV)");
}

TEST(CommandOutput, ReadsRustAndIgnoresAnExpectedPanic) {
  EXPECT_EQ(tests_in(R"(thread 'expected' panicked at src/lib.rs:2:33:
thread 'old' panicked at 'a, b', src/lib.rs:7:5
failures:
---- log::spawns stdout ----
thread '<unnamed>' (10243) panicked at src/log.rs:3:38:
in a thread
thread 'log::spawns' (10242) panicked at src/log.rs:4:59:
failures:
    log::spawns
    old
test result: FAILED. 1 passed; 2 failed)"),
            (Labels{"log::spawns at log.rs:3", "old at lib.rs:7"}));
}

TEST(CommandOutput, ReadsTapOfNodeAndPerl) {
  EXPECT_EQ(tests_in(R"(ok 1 - fine
not ok 2 - waits
  location: '/lab/a.test.js:2:1'
  stack: |-
    TestContext.<anonymous> (/lab/a.test.js:3:19)
not ok 3 - later # Todo
  location: '/lab/a.test.js:4:32'
not ok 4
#   at ./t/a.t line 8.
not ok 5 - chmod
# Assertion failed in /lab/test-fs.c on line 220: mode == 0400
not ok at all
1..5)"),
            (Labels{"chmod at test-fs.c:220", "test 4 at a.t:8", "waits at a.test.js:3"}));
}

TEST(CommandOutput, OnlyTheTestsAndTheirLinesDecideTheFingerprint) {
  const auto go = [](const std::string& name, const std::string& rest) {
    return "--- FAIL: " + name + " (0.1s)\n    a_test.go:" + rest + "\n";
  };
  const auto print = [](const std::string& output) { return failure_with(output).fingerprint; };
  EXPECT_EQ(print(go("TestA", "4: term 3") + go("TestB", "9: x")),
            print(go("TestB", "9: y") + go("TestA", "4: term 5")));
  EXPECT_NE(print(go("TestA", "4: x")), print(go("TestA", "5: x")));
  EXPECT_NE(print(go("TestA", "4: x")), print(go("TestA", "4: x") + go("TestB", "9: x")));
  EXPECT_EQ(print("failures:\n    17\n"), print("unknown"));
  EXPECT_EQ(tests_in("  indented output"), Labels{});
}

TEST(CommandOutput, OutputWithoutItsClosingLineIsAnotherFailure) {
  for (const auto& [output, closing] :
       {std::pair{"--- FAIL: TestA (0s)\n", "FAIL"},
        {"[  FAILED  ] Log.Appends (0 ms)\n", "[  PASSED  ] 3 tests."},
        {"1..2\nnot ok 1 - opens\n", "ok 2 - closes"},
        {"not ok 1 - opens\n    ok 1 - inner\n    1..1\nok 2 - closes\n", "1..2"}}) {
    EXPECT_EQ(tests_in(std::string(output) + closing).size(), 1U) << output;
    EXPECT_EQ(tests_in(std::string(output) + "the logs differ").size(), 2U) << output;
  }
}

TEST(CommandOutput, AnEndingHasTheWordsOfTheLastLines) {
  const auto ending = [](const std::string& text) { return ending_of_output(failure_with(text)); };
  EXPECT_EQ(ending("n1 at 0xc0a8 after 1.5s\nlog [3 4] of e4f1\n"),
            ending("log [7] of 9ab2\nn23 at 0xffe0 after 900ms\n"));
  EXPECT_NE(ending("t/a.t failed"), ending("t/b.t failed"));
  EXPECT_NE(ending("Log.Reads2 failed"), ending("Log.Writes2 failed"));
  const auto cleaned_up = [&](const std::string& check) {
    return ending("--- FAIL: TestA (0s)\n    a_test.go:" + check +
                  "\n    a_test.go:3: stopped\nFAIL\n");
  };
  EXPECT_NE(cleaned_up("5: no leader"), cleaned_up("7: a write is lost"));
}

TEST(CommandOutput, QuotesTheMessageOfATestThatTheExcerptOmits) {
  const Violation failure = failure_with("--- FAIL: TestA (0s)\n    a_test.go:4: entry lost\n" +
                                         repeated("log\n", 99) + "FAIL\n");
  EXPECT_NE(failure.reason.find("\n  TestA at a_test.go:4\n    entry lost\n"), std::string::npos);
  EXPECT_EQ(failing_tests_of(failure), Labels{"TestA at a_test.go:4"});
}

TEST(CommandOutput, AFloodOfFailuresGivesAShortReason) {
  std::string output = "1..5000\n";
  for (int i = 0; i < 5000; ++i)
    output += "not ok 1 - " + std::to_string(i) + std::string(2000, 'x') + "\n";
  const Violation failure = failure_with(output);
  EXPECT_EQ(failing_tests_of(failure).size(), 40U);
  EXPECT_LT(failure.reason.size(), 20'000U);
}

}  // namespace
}  // namespace ordain::cluster
