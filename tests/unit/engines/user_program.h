// A fixture that runs the command line of a user's program with the protocol "fragile".
#pragma once

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <iterator>
#include <sstream>

#include "sim/scenario/json_reader.h"
#include "tests/support/process.h"
#include "tests/unit/engines/fragile_protocol.h"
#include "tools/cli/program.h"

namespace ordain {

class UserProgram : public testing::Test {
 protected:
  void write(const std::string& config, const std::string& more = "") const {
    folder_.file("s.json", R"({"protocol": "fragile", "nodes": 2, "seed": 1, "duration": "200ms",
        "faults": [{"at": "100ms", "crash": "n2", "for": "10ms"}],
        "explore": {"crashes": 1, "picks": 3},
        "config": {)" + config +
                               "}" + more + "}");
  }

  // Runs the command in a child process. Returns its output with single spaces between words.
  std::string output(const std::string& command, int expected) const {
    std::fflush(nullptr);
    const pid_t child = fork();
    if (child == 0) {
      const rlimit no_core{0, 0}, small_stack{1 << 20, 1 << 20};
      setrlimit(RLIMIT_STACK, &small_stack);  // overflows sooner
      setrlimit(RLIMIT_CORE, &no_core);
      if (chdir(folder_.path("").c_str()) != 0 || std::freopen("out", "w", stdout) == nullptr)
        _exit(99);
      dup2(STDOUT_FILENO, STDERR_FILENO);
      std::vector<std::string> words = words_of("app " + command);
      std::vector<char*> argv;
      argv.reserve(words.size());
      for (std::string& word : words) argv.push_back(word.data());
      prepare_();
      exit_(program(static_cast<int>(argv.size()), argv.data(), registration_));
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

  void expect_every_command_says(const std::string& text, const std::string& format = "") const {
    expect_says("run s.json --save-repro r.json" + format, 1, text);
    expect_says("replay r.json --strict" + format, 0, text);
    expect_says("shrink r.json --out small.json --replays 5" + format, 0, text);
    expect_says("replay small.json --strict" + format, 0, text);
    expect_says("fuzz s.json --runs 3 --seed 1 --jobs 2 --shrink-replays 2" + format, 1, text);
    expect_says("explore s.json" + format, 1, text);
  }

  Value saved(const std::string& name) const {
    return *read_json(test::read_text(folder_.path(name)), name).find("repro");
  }

  int steps_in(const std::string& name, const char* run) const {
    return std::stoi(saved(name).find(run)->find("steps")->text);
  }

  void write_file(const std::string& name, const std::string& text) const {
    folder_.file(name, text);
  }
  std::string path(const std::string& name) const { return folder_.path(name); }
  void use_protocol(Registration registration) { registration_ = registration; }
  void exit_as_main_does() { exit_ = std::exit; }
  void before_each_command(void (*prepare)()) { prepare_ = prepare; }

 private:
  static std::vector<std::string> words_of(const std::string& text) {
    std::istringstream in(text);
    return {std::istream_iterator<std::string>(in), {}};
  }

  test::TemporaryFolder folder_;
  void (*prepare_)() = [] {};
  void (*exit_)(int) = _exit;
  Registration registration_ = test::register_fragile;
};

}  // namespace ordain
