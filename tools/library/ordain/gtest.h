// Runs in a project's GoogleTest, a line each:
//
//   EXPECT_TRUE(ordain::run_seed("crashes.json", 7));
//   EXPECT_TRUE(ordain::run_seeds("crashes.json", 1, 1000));
//   EXPECT_TRUE(ordain::run_every_schedule("crashes.json"));   up to the bounds in the file
//   EXPECT_TRUE(ordain::check_history("history.edn"));         that any system has recorded
//
// True where all ends as the scenario expects. Otherwise the test fails with the story and the
// command that shows it again, which is what was run here: the test's own program, that takes the
// verbs of `ordain`, too. So a protocol that crashes or hangs fails one test, and not all.
//
//   int main(int argc, char** argv) {
//     return ordain::test_program(argc, argv, my::register_protocol);
//   }
#pragma once

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <array>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <string>

#include "sim/platform/platform.h"
#include "tools/cli/program.h"
#include "tools/files/typed_command.h"

namespace ordain {

// The tests, or the verb that is named first. Returns what `main` does.
inline int test_program(int argc, char** argv, Registration more = nullptr) {
  if (argc > 1 && argv[1][0] != '-') return program(argc, argv, more);
  platform::remember_program_name(argv[0]);
  testing::InitGoogleTest(&argc, argv);
  return RUN_ALL_TESTS();
}

// Any verb with its arguments, as a shell reads them: true where its exit status is 0.
inline testing::AssertionResult run_verb(const std::string& words) {
  const std::string program = platform::own_executable();
  const std::string command = cli::shell_word(program) + " " + words;
  std::fflush(nullptr);
  std::FILE* told = popen((command + " 2>&1").c_str(), "r");
  if (told == nullptr) return testing::AssertionFailure() << "cannot start " << command;
  std::string text;
  std::array<char, 4096> piece;
  while (const size_t got = std::fread(piece.data(), 1, piece.size(), told)) {
    text.append(piece.data(), got);
  }
  const int status = pclose(told);
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return testing::AssertionSuccess();
  return testing::AssertionFailure() << command << "\n" << text;
}

inline testing::AssertionResult run_seed(const std::string& scenario, uint64_t seed) {
  return run_verb("run " + cli::shell_word(scenario) + " --seed " + std::to_string(seed));
}

// The first failure ends it, and is told as the smallest story with the same violation.
inline testing::AssertionResult run_seeds(const std::string& scenario, uint64_t first,
                                          uint64_t last) {
  return run_verb("fuzz " + cli::shell_word(scenario) +
                  " --strategy random --until-failure --seed " + std::to_string(first) +
                  " --runs " + std::to_string(last - first + 1));
}

inline testing::AssertionResult run_every_schedule(const std::string& scenario) {
  return run_verb("explore " + cli::shell_word(scenario));
}

// `property` as in `check --help`; without one it is what the operations suggest.
inline testing::AssertionResult check_history(const std::string& history,
                                              const std::string& property = "") {
  const std::string asked = property.empty() ? "" : " --property " + cli::shell_word(property);
  return run_verb("check " + cli::shell_word(history) + asked);
}

}  // namespace ordain
