#include "tests/unit/runner/driver.h"

#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "tests/support/paths.h"
#include "tools/programs/runner/traced_program.h"

namespace ordain::runner {

void PrintTo(const Transcript& transcript, std::ostream* out) {
  *out << "stdout:\n" << transcript.out << "stderr:\n" << transcript.log << transcript.calls;
}

Driver& Driver::send(const std::string& text) {
  const ProgramOutput output = program->step({now, wall_offset, text, schedule ? schedule++ : 0});
  for (const ProgramOutput::Piece& piece : output.pieces) {
    seen.out += piece.text;
    changes.insert(changes.end(), piece.changes.begin(), piece.changes.end());
  }
  seen.log += output.log;
  seen.calls = output.calls;
  refused.insert(refused.end(), output.refused.begin(), output.refused.end());
  wake_at = output.wake_at;
  end = output.end;
  why_ended = output.why_ended;
  EXPECT_GT(wake_at, now);
  return *this;
}

Driver& Driver::run_for(int64_t duration) {
  const int64_t until = now + duration;
  while (wake_at <= until && end == ProgramEnd::running) {
    now = wake_at;
    send("");
  }
  now = until;
  return *this;
}

std::optional<Driver> Driver::copy() const {
  Driver other = *this;
  other.program = program->copy();
  return other.program ? std::optional(other) : std::nullopt;
}

std::string find_program(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream directories(path != nullptr ? path : "");
  for (std::string directory; std::getline(directories, directory, ':');) {
    std::string candidate = directory + "/" + name;
    if (directory.starts_with('/') && access(candidate.c_str(), X_OK) == 0) return candidate;
  }
  return "";
}

std::string find_python() {
  return access("/usr/bin/python3", X_OK) == 0 ? "/usr/bin/python3" : find_program("python3");
}

bool has_no_children() {
  siginfo_t info{};
  return waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT) < 0;
}

void RunnerTest::SetUp() {
  setenv("ORDAIN_CHECK_RUNNER", "1", 1);
  if (!why_unavailable().empty()) GTEST_SKIP() << why_unavailable();
  if (find_python().empty()) GTEST_SKIP() << "python3 is not installed";
}

void RunnerTest::TearDown() {
  EXPECT_TRUE(has_no_children());
  EXPECT_TRUE(std::filesystem::is_empty(scratch.path("")));
}

Command RunnerTest::command(std::vector<std::string> arguments) const {
  return {std::move(arguments), {"OUTSIDE=" + outside.path("")}, scratch.path("")};
}

std::string RunnerTest::built(const std::string& compiler, const std::string& source) const {
  std::string path = outside.path(std::to_string(hash_of_text(compiler + source)));
  const std::string cache = "GOCACHE=" + test::ordain_program() + "-go-cache";
  const test::Finished done =
      test::run_process({"/bin/sh", "-c", compiler + R"( -o "$0" "$1")", path,
                         test::source_dir() + "/tests/runner/" + source},
                        {{cache, "GOPROXY=off", "GOFLAGS=", "CGO_ENABLED=0"}, ""});
  EXPECT_EQ(done.status, 0) << done.err;
  return path;
}

Driver RunnerTest::start(std::vector<std::string> arguments, const ProgramStart& how) {
  Driver driver(std::make_unique<TracedProgram>(command(std::move(arguments)), how, limits));
  driver.wall_offset = how.wall_offset;
  driver.run_for(ProgramLauncher::kHeadStart);
  return driver;
}

Driver RunnerTest::shell(const std::string& script, const ProgramStart& how) {
  return start({"/bin/sh", "-c", script}, how);
}

Driver RunnerTest::python(const std::string& script, const ProgramStart& how) {
  return start({find_python(), "-Suc", "import os, sys, time\n" + script}, how);
}

}  // namespace ordain::runner
