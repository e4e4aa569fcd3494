// Compiles near_misses.txt and errors.txt as a user would, with Ordain's headers as system headers,
// and compares the diagnostics with the comments in those files.
#include <gtest/gtest.h>

#include <sstream>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::test {
namespace {

std::vector<std::string> lines_with(const std::string& text, const std::string& part) {
  std::istringstream in(text);
  std::vector<std::string> out;
  for (std::string line; std::getline(in, line);) {
    if (line.find(part) != std::string::npos) out.push_back(line);
  }
  return out;
}

std::vector<std::string> split_at(const std::string& text, const std::string& mark) {
  std::vector<std::string> out;
  for (size_t from = 0, to = 0; to != std::string::npos; from = to + 1) {
    to = text.find(mark, from);
    out.push_back(text.substr(from, to - from));
  }
  return out;
}

std::string sample_path(const std::string& name) {
  return source_dir() + "/tests/authoring/" + name;
}

class CompilerMessages : public testing::TestWithParam<const char*> {
 protected:
  static Finished compile(const std::string& name) {
    const char* no_limit = GetParam()[0] == 'g' ? "-fmax-errors=0" : "-ferror-limit=0";
    return run_process({"/usr/bin/env", GetParam(), "-std=c++20", "-fsyntax-only", "-Werror",
                        no_limit, "-isystem", source_dir(), "-isystem",
                        source_dir() + "/tools/library", "-x", "c++", sample_path(name)});
  }

  void SetUp() override {
    if (run_process({"/usr/bin/env", GetParam(), "--version"}).status != 0) {
      GTEST_SKIP() << GetParam() << " is not installed";
    }
  }
};

TEST_P(CompilerMessages, EachNearMissGetsAnErrorThatNamesItsType) {
  const Finished compiled = compile("near_misses.txt");
  const std::vector<std::string> parts = split_at(compiled.err, ": error: ");
  const std::string marker = "// error: ";
  std::istringstream sample(read_text(sample_path("near_misses.txt")));
  size_t expected = 0;
  for (std::string line; std::getline(sample, line);) {
    if (!line.starts_with(marker)) continue;
    std::string keyword;
    std::string type;
    sample >> keyword >> type;
    bool is_found = false;
    for (size_t i = 1; i < parts.size(); ++i) {
      // GCC names the type before the error, and Clang after it.
      is_found |= parts[i].find(line.substr(marker.size())) != std::string::npos &&
                  (parts[i - 1] + parts[i]).find(type) != std::string::npos;
    }
    EXPECT_TRUE(is_found) << type << ": " << line;
    ++expected;
  }
  // One node has two unlisted handlers. No other type may get an error.
  EXPECT_EQ(parts.size() - 1, expected + 1) << compiled.err;
}

TEST_P(CompilerMessages, EachMistakeThatCannotCompileGetsOneError) {
  const Finished compiled = compile("errors.txt");
  const std::string marker = "// error: ";
  const std::vector<std::string> expected =
      lines_with(read_text(sample_path("errors.txt")), marker);
  ASSERT_FALSE(expected.empty());
  for (const std::string& line : expected) {
    EXPECT_NE(compiled.err.find(line.substr(marker.size())), std::string::npos) << line;
  }
  EXPECT_EQ(lines_with(compiled.err, ": error: ").size(), expected.size()) << compiled.err;
}

INSTANTIATE_TEST_SUITE_P(Compilers, CompilerMessages, testing::Values("g++", "clang++"));

}  // namespace
}  // namespace ordain::test
