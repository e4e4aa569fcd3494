// The noisy programs of tests/runner give the same output every time.
#include <fcntl.h>
#include <grp.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <functional>

#include "tests/support/paths.h"
#include "tests/unit/runner/driver.h"

namespace ordain::runner {
namespace {

int number_from(const char* variable, int otherwise) {
  const char* text = std::getenv(variable);
  return text != nullptr ? std::atoi(text) : otherwise;
}

// A process that wakes often, and so disturbs the real scheduling of the programs.
class Load {
 public:
  Load() : child_(fork()) {
    if (child_ != 0) return;
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    for (;; usleep(300)) {
      for (int work = 0; work < 500; ++work) getppid();
    }
  }
  ~Load() {
    if (child_ < 0) return;
    kill(child_, SIGKILL);
    waitpid(child_, nullptr, 0);
  }

 private:
  pid_t child_;
};

bool become_ordinary_user() {
  constexpr uid_t kNobody = 65534;
  if (getuid() != 0) return true;
  return setgroups(0, nullptr) == 0 && setgid(kNobody) == 0 && setuid(kNobody) == 0 &&
         prctl(PR_SET_DUMPABLE, 1) == 0;
}

bool succeeds_in_child(const std::function<bool()>& work) {
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) {
    const bool succeeded = work();
    std::fflush(stdout);
    _exit(succeeded ? 0 : 1);
  }
  int status = -1;
  waitpid(child, &status, 0);
  return status == 0;
}

class Repeats : public RunnerTest {
 protected:
  // Copies the subject to where any user can read it.
  std::string subject(const std::string& name) {
    return outside.file(name, test::read_text(test::source_dir() + "/tests/runner/" + name));
  }

  static void build(std::vector<std::string> compiler) {
    compiler[0] = find_program(compiler[0]);
    const std::string cache = "GOCACHE=" + test::ordain_program() + "-go-cache";
    const test::Finished built =
        test::run_process(compiler, {{cache, "GOPROXY=off", "GOFLAGS=", "CGO_ENABLED=0"}, ""});
    ASSERT_EQ(built.status, 0) << built.err;
  }

  Driver boot(const test::TemporaryFolder& folder, uint64_t seed = 1) {
    Driver driver(launch({arguments, {}, folder.path("")}, {.seed = seed}));
    return driver.run_for(ProgramLauncher::kHeadStart);
  }

  Transcript converse(Driver driver, uint64_t schedule = 7) {
    driver.schedule = schedule;
    for (int i = 0; i < lines; ++i) driver.send(line).run_for(4 * kMillisecond);
    driver.run_for(100 * kMillisecond);
    EXPECT_EQ(driver.why_ended, "") << driver.seen.log;
    EXPECT_EQ(driver.refused, std::vector<std::string>{});
    EXPECT_EQ(std::count(driver.seen.out.begin(), driver.seen.out.end(), '\n'), lines);
    return driver.seen;
  }

  void repeat() {
    const Load load;
    const Transcript first = converse(boot(scratch));
    const test::TemporaryFolder other_scratch;
    const Driver model = boot(other_scratch);
    for (int i = 0; i < repeats; ++i) {
      const std::optional<Driver> next = i % 2 == 0 && copies ? model.copy() : boot(other_scratch);
      ASSERT_TRUE(next);
      ASSERT_EQ(converse(*next), first) << "repeat " << i;
    }
    EXPECT_EQ(converse(model), first);
    EXPECT_NE(converse(boot(scratch, 2)).out, first.out);
    EXPECT_NE(converse(boot(scratch), 1000).calls, first.calls);
  }

  // Runs in a child process, which can give up root's privileges.
  void expect_identical(std::vector<std::string> program) {
    if (HasFatalFailure()) return;
    arguments = std::move(program);
    namespace fs = std::filesystem;
    fs::permissions(scratch.path(""), fs::perms::all);
    for (const auto& entry : fs::directory_iterator(outside.path(""))) {
      fs::permissions(entry, fs::perms(0755));
    }
    fs::permissions(outside.path(""), fs::perms(0755));
    // An interpreter in root's home directory is out of other users' reach.
    const bool is_public = succeeds_in_child(
        [&] { return become_ordinary_user() && access(arguments[0].c_str(), X_OK) == 0; });
    EXPECT_TRUE(succeeds_in_child([&] {
      EXPECT_TRUE(!is_public || become_ordinary_user());
      EXPECT_NO_THROW(repeat());
      return !HasFailure();
    }));
  }

  std::vector<std::string> arguments;
  std::string line = "line\n";
  int lines = number_from("ORDAIN_RUNNER_LINES", 10);
  int repeats = number_from("ORDAIN_RUNNER_REPEATS", test::is_thorough() ? 20 : 4);
  bool copies = true;
};

#define REQUIRE_PROGRAM(name) \
  if (find_program(name).empty()) GTEST_SKIP() << (name) << " is not installed"

TEST_F(Repeats, Cpp) {
  REQUIRE_PROGRAM("c++");
  const std::string program = outside.path("noisy");
  const char* source = "default";  // of std::random_device
  build({"c++", "-std=c++17", "-pthread", subject("noisy.cpp"), "-o", program});
  expect_identical({program, source});
  repeats = lines = 2;
  expect_identical(
      {"/bin/sh", "-c", "cd \"$(dirname \"$0\")\" && exec ./noisy $1", program, source});
  copies = false;
  expect_identical({"/bin/sh", "-c", "\"$0\" $1 | cat", program, source});
  copies = true;
  line = "spin\n";
  expect_identical({program, source});
}

TEST_F(Repeats, Go) {
  REQUIRE_PROGRAM("go");
  build({"go", "build", "-o", outside.path("noisy"), subject("noisy.go")});
  expect_identical({outside.path("noisy")});
}

TEST_F(Repeats, PythonThreads) { expect_identical({find_python(), subject("noisy_threads.py")}); }

TEST_F(Repeats, PythonAsyncio) { expect_identical({find_python(), subject("noisy_asyncio.py")}); }

TEST_F(Repeats, Node) {
  REQUIRE_PROGRAM("node");
  expect_identical({find_program("node"), subject("noisy.mjs")});
}

// tests/acceptance/14-runner.sh also runs these three, which take longer.
TEST_F(Repeats, DISABLED_Rust) {
  REQUIRE_PROGRAM("rustc");
  build({"rustc", "-O", subject("noisy.rs"), "-o", outside.path("noisy")});
  expect_identical({outside.path("noisy")});
}

TEST_F(Repeats, DISABLED_Java) {
  REQUIRE_PROGRAM("javac");
  build({"javac", subject("Noisy.java")});
  expect_identical({find_program("java"), "-cp", outside.path(""), "Noisy"});
}

TEST_F(Repeats, DISABLED_Ruby) {
  REQUIRE_PROGRAM("ruby");
  expect_identical({find_program("ruby"), subject("noisy.rb")});
}

}  // namespace
}  // namespace ordain::runner
