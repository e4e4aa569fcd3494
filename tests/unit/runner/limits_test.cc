// Bad programs end with a reason, and nothing of a program outlives its owner.
#include <poll.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <thread>

#include "sim/core/node_error.h"
#include "sim/program/limits_table.h"
#include "tests/unit/runner/driver.h"
#include "tests/unit/runner/wired.h"
#include "tools/programs/runner/traced_program.h"

namespace ordain::runner {
namespace {

class BadPrograms : public RunnerTest {
 protected:
  static void expect_end(const Driver& node, ProgramEnd end, const std::string& why) {
    EXPECT_EQ(node.end, end) << node.seen.log;
    EXPECT_EQ(node.why_ended.substr(0, why.size()), why);
  }

  Driver script(const std::string& text) {
    const std::string path = outside.file("script", text);
    chmod(path.c_str(), 0755);
    return start({path});
  }
};

TEST_F(BadPrograms, ThatCannotStart) {
  const std::string failed = "could not be started: ";
  expect_end(start({outside.path("missing")}), ProgramEnd::exited, failed + "No such file");
  expect_end(start({outside.file("plain", "")}), ProgramEnd::exited, failed + "Permission denied");
  expect_end(script("#! /no/python -u\n"), ProgramEnd::exited,
             failed + "the interpreter \"/no/python\" of its #! line does not exist");
  expect_end(script("#!/bin/sh\r\n"), ProgramEnd::exited, failed + "its #! line ends with a carr");
  expect_end(script("print(1)\n"), ProgramEnd::exited, failed + "it is neither");
}

TEST_F(BadPrograms, ThatCrashOrStop) {
  const Driver crashed =
      python("import ctypes; print('last', file=sys.stderr); ctypes.string_at(1)");
  expect_end(crashed, ProgramEnd::killed, "was killed by SIGSEGV");
  EXPECT_EQ(crashed.seen.log, "last\n");
  expect_end(python("os.abort()"), ProgramEnd::killed, "was killed by SIGABRT");
  expect_end(shell("sleep 9 & kill -KILL 0"), ProgramEnd::killed, "was killed by SIGKILL");
  expect_end(shell("kill -STOP $$"), ProgramEnd::killed, "was stopped by SIGSTOP");
}

TEST_F(BadPrograms, ExcludeOneThatSleepsBetweenBriefSpins) {
  expect_end(python("import _thread\n"
                    "def work(done): time.sleep(.02); done.append(1)\n"
                    "for _ in range(2):\n"
                    "  done = []; _thread.start_new_thread(work, (done,)); time.sleep(.001)\n"
                    "  while not done: pass\n"
                    "  time.sleep(2)\n"
                    "os.abort()")
                 .run_for(5 * kSecond),
             ProgramEnd::killed, "was killed by SIGABRT");
}

TEST_F(BadPrograms, ThatLoop) {
  expect_end(python("while True: pass"), ProgramEnd::busy_loop, "is stuck in an endless loop");
  expect_end(python("import _thread; _thread.start_new_thread(time.sleep, (9,)); time.sleep(.001)\n"
                    "while True: pass")
                 .run_for(2 * kSecond),
             ProgramEnd::busy_loop, "is stuck in an endless loop");
  limits.cpu_between_calls = 200 * kMillisecond;
  expect_end(python("i = 0\nwhile True: i += 1"), ProgramEnd::busy_loop, "computed for 200 ms");
  Driver poller = python(
      "import _thread; _thread.start_new_thread(time.sleep, (9,))\n"
      "time.sleep(.001); i = 0\nwhile True: i += 1");
  poller.run_for(kSecond);
  EXPECT_NE(poller.why_ended.find("put a short sleep"), std::string::npos) << poller.why_ended;
  limits.cpu_debt = 400 * kMillisecond;
  expect_end(python("while True: sum(range(500000)); time.sleep(1e-6)").run_for(kSecond),
             ProgramEnd::busy_loop, "computed for 400 ms");
  limits = {.calls_per_step = 5000};
  expect_end(python("while True: os.getpid()"), ProgramEnd::busy_loop, "made 5000 system calls");
}

TEST_F(BadPrograms, ThatPollLetTimePass) {
  for (const std::string poll :
       {"select.select([0], [], [], 0)", "os.sched_yield()", "time.time()", "time.sleep(0)"}) {
    Driver node = python("import select, signal; signal.setitimer(0, .1)\nwhile True: " + poll);
    expect_end(node.run_for(kSecond), ProgramEnd::killed, "was killed by SIGALRM");
  }
}

TEST_F(BadPrograms, ThatUseTooMuchMemory) {
  limits.memory = 32 * kMebibyte;
  expect_end(python("import mmap; m = mmap.mmap(-1, 1 << 36, mmap.MAP_PRIVATE, 0); input()"),
             ProgramEnd::running, "");
  expect_end(python("a = []\nwhile True: a.append(b'x' * 9999)"), ProgramEnd::too_much_memory,
             "used more than 32 MiB of memory");
  expect_end(
      python("a = []\nwhile True: a.append(b'x' * 99999); time.sleep(.01)").run_for(9 * kSecond),
      ProgramEnd::too_much_memory, "used more than 32 MiB of memory");
}

TEST_F(BadPrograms, ThatWriteTooMuch) {
  limits.output_per_step = limits.disk_bytes = kMebibyte;
  limits.disk_bytes_per_step = 4 * kMebibyte;
  limits.folder_entries = 50;
  constexpr ProgramEnd kEnd = ProgramEnd::too_much_output;
  expect_end(shell("yes"), kEnd, "kept writing to stdout or stderr");
  expect_end(shell("yes >&2"), kEnd, "kept writing to stdout or stderr");
  expect_end(shell("yes > file"), kEnd, "stored more than 1 MiB in files");
  expect_end(shell("for f in a b; do head -c 600000 /dev/zero > $f; done"), kEnd, "stored more");
  expect_end(shell("while :; do : > $((i += 1)); done"), kEnd, "created more than 50 files");
  expect_end(shell("while :; do head -c 900000 /dev/zero > f; done"), kEnd,
             "wrote more than 4 MiB");
}

TEST_F(BadPrograms, ThatMultiply) {
  limits.processes = 8;
  limits.threads = 20;
  expect_end(python("while True: os.fork()"), ProgramEnd::too_many_threads,
             "ran more than 8 processes");
  expect_end(python("import _thread\nwhile True: _thread.start_new_thread(time.sleep, (9,))"),
             ProgramEnd::too_many_threads, "ran more than 20 threads");
}

TEST_F(BadPrograms, ThatNeverRead) {
  limits.unread_input = kMebibyte;
  Driver node = shell("exec sleep 99 <&-");
  expect_end(node.send(std::string(kMebibyte, 'x')), ProgramEnd::running, "");
  expect_end(node.send(std::string(kMebibyte, 'x')), ProgramEnd::too_much_memory,
             "left more than 1 MiB of its standard input unread");
}

using SlowPrograms = RunnerTest;

// The debt is set, and is so large that the speed of this computer does not matter.
TEST_F(SlowPrograms, PayTheirCpuDebtOnlyByProgress) {
  constexpr int64_t kDebt = 1000 * kSecond;
  limits.cpu_debt = 2 * kDebt;
  const std::string send = "s.socket(type=s.SOCK_DGRAM).sendto(b'x', ('10.0.0.2', 1))";
  const struct {
    std::string script;
    bool is_server, is_progress;
  } rows[] = {{"os.write(1, b'reply')", false, true},
              {"os.write(1, b'reply')\nwhile True: time.sleep(.001)", false, true},
              {"os.write(1, b'reply')\nwhile True: time.time()", false, false},
              {"os.write(2, b'log')", false, false},
              {"os.write(1, b'log')", true, false},
              {send, true, true},
              {send + "\nwhile True: os.sched_yield()", true, false},
              {"os.write(f, b'log')", true, false},
              {"os.write(f, b'row'); os.fsync(f)", true, true},
              {"os.open('/bin/cat', 0)", true, true},
              {"os.open('/bin/sh', 0)", true, false}};
  for (const auto& row : rows) {
    Driver node = python(
        "import _socket as s; os.open('/bin/sh', 0); f = os.open('f', os.O_RDWR | os.O_CREAT)\n"
        "os.read(0, 1)\n" +
            row.script + "\nos.read(0, 1)",
        row.is_server ? Wired(2).start_of(0) : ProgramStart{});
    int64_t& debt = dynamic_cast<TracedProgram&>(*node.program).machine_for_tests().cpu_debt;
    debt = kDebt;
    ASSERT_EQ(node.send("x").run_for(10 * kMillisecond).end, ProgramEnd::running) << node.seen.log;
    EXPECT_EQ(debt < kDebt / 2, row.is_progress) << row.script;
  }
}

TEST(LimitKeys, ALongerComputationRaisesTheBusyLimitUnlessThatIsGiven) {
  const auto busy_seconds = [](Value given, int64_t compute) {
    given.set("compute_seconds", Value::number(compute));
    Limits read;
    Reading reading;
    hosting::program_limits_table()->read(At{given}, &read, reading);
    return read.cpu_debt / Limits::kSecond;
  };
  EXPECT_EQ(busy_seconds(Value::object(), 40), 60U);
  EXPECT_EQ(busy_seconds(Value::object(), 1), 15U);
  EXPECT_EQ(busy_seconds(Value::object().with("busy_seconds", Value::number(int64_t{2})), 40), 2U);
}

using Owners = RunnerTest;

TEST_F(Owners, AForkedWorkerLeavesInheritedProgramsAlone) {
  Driver node = shell("echo kept > file; read line; cat file");
  const pid_t worker = fork();
  if (worker == 0) {
    const bool copied = node.copy().has_value();
    node.program.reset();
    _exit(!copied && shell("echo own > file; cat file").seen.out == "own\n" ? 42 : 1);
  }
  siginfo_t info{};
  waitid(P_PID, worker, &info, WEXITED | WNOWAIT);
  EXPECT_EQ(node.send("\n").seen.out, "kept\n");
  int status = 0;
  EXPECT_EQ(waitpid(worker, &status, 0), worker);  // the runner has not reaped it
  EXPECT_EQ(WEXITSTATUS(status), 42);
}

TEST_F(Owners, AnotherThreadCanOnlyDestroyAProgram) {
  Driver node = shell("cat");
  std::thread([&] {
    EXPECT_THROW(node.send("x"), RunAborted);
    node.program.reset();
  }).join();
}

TEST_F(Owners, NothingSurvivesAKilledOwner) {
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (fork() == 0) {
    [[maybe_unused]] const Driver node = shell("echo x > file; sleep 99 & sleep 99");
    if (!std::filesystem::is_empty(scratch.path(""))) raise(SIGKILL);
    _exit(1);
  }
  int killed = 0;
  for (int status = 0; wait(&status) > 0;) killed += status == SIGKILL ? 1 : 0;
  prctl(PR_SET_CHILD_SUBREAPER, 0);
  EXPECT_EQ(killed, 4);  // the owner, the shell and its two children
}

}  // namespace
}  // namespace ordain::runner
