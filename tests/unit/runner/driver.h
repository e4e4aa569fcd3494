// Drives a program through virtual time, and records all that it does.
#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tests/support/process.h"
#include "tools/programs/runner/limits.h"
#include "tools/programs/runner/runner.h"

namespace ordain::runner {

struct Transcript {
  std::string out{}, log{};
  uint64_t calls = 0;
  friend bool operator==(const Transcript&, const Transcript&) = default;
};
void PrintTo(const Transcript& transcript, std::ostream* out);

struct Driver {
  explicit Driver(std::unique_ptr<Program> started) : program(std::move(started)) {}

  Driver& send(const std::string& text);  // one step, at the current time
  Driver& run_for(int64_t duration);      // steps at every deadline
  std::optional<Driver> copy() const;

  std::shared_ptr<Program> program;
  int64_t now = 0, wall_offset = 0, wake_at = 0;
  uint64_t schedule = 0;  // counts up with each step, unless it is 0
  Transcript seen;
  std::vector<FileChange> changes;
  std::vector<std::string> refused;
  ProgramEnd end = ProgramEnd::running;
  std::string why_ended;
};

// Returns the path of a program in PATH, or "".
std::string find_program(const std::string& name);
// Prefers the system's Python: a version manager's wrapper script is slow to start.
std::string find_python();
// Returns whether the calling process has no child, not even one that has ended.
bool has_no_children();

class RunnerTest : public ::testing::Test {
 protected:
  void SetUp() override;
  void TearDown() override;  // expects that no process or folder is left

  Command command(std::vector<std::string> arguments) const;
  // Compiles a file of tests/runner with this shell command, and returns the new program's path.
  std::string built(const std::string& compiler, const std::string& source) const;
  // These run the program for the first 20 ms.
  Driver start(std::vector<std::string> arguments, const ProgramStart& how = {});
  Driver shell(const std::string& script, const ProgramStart& how = {});
  Driver python(const std::string& script, const ProgramStart& how = {});

  test::TemporaryFolder scratch, outside;
  Limits limits;
};

}  // namespace ordain::runner
