#include "tools/files/input_files.h"

#include <gtest/gtest.h>

#include "sim/base/error.h"
#include "tests/support/process.h"
#include "tools/files/output_folder.h"

namespace ordain::cli {
namespace {

namespace fs = std::filesystem;
using Names = std::vector<std::string>;

TEST(Patterns, StandForNamesAndFolders) {
  EXPECT_TRUE(matches_pattern("a.txt", "*.txt"));
  EXPECT_TRUE(matches_pattern("a.txt", "?.txt"));
  EXPECT_TRUE(matches_pattern("a/b/c.txt", "a/**"));
  EXPECT_TRUE(matches_pattern("a/b/c.txt", "**/c.txt"));
  EXPECT_TRUE(matches_pattern("c.txt", "**/c.txt"));
  EXPECT_TRUE(matches_pattern("aXbXc", "a*b*c"));
  EXPECT_FALSE(matches_pattern("a/b.txt", "*.txt"));
  EXPECT_FALSE(matches_pattern("a/b", "a?b"));
  EXPECT_FALSE(matches_pattern("xc.txt", "**/c.txt"));
  EXPECT_FALSE(matches_pattern("a.txt", "a"));
}

// A scenario's folder with two texts, and beside it what is none of its business.
class Folder : public testing::Test {
 protected:
  Folder() {
    fs::create_directories(folder_.path("home/texts/more"));
    folder_.file("home/texts/b.txt", "b");
    folder_.file("home/texts/a.txt", "a");
    folder_.file("home/texts/more/c.txt", "c");
    secret_ = folder_.file("secret.txt", "secret");
  }
  InputFiles files(const std::vector<std::string>& typed = {}) const {
    return InputFiles(folder_.path("home/job.json"), typed);
  }
  Names found(const std::string& pattern) const {
    Problem problem;
    Names out;
    for (const InputFile& file : files().find(pattern, problem)) out.push_back(file.name);
    EXPECT_EQ(out.empty(), !problem.message.empty()) << problem.message;
    return out;
  }

  test::TemporaryFolder folder_;
  std::string secret_;
};

TEST_F(Folder, ItsFilesAreFoundSortedAndNamedFromTheFolderThatWasNamed) {
  EXPECT_EQ(found("texts/a.txt"), Names{"a.txt"});
  EXPECT_EQ(found("texts/*.txt"), (Names{"a.txt", "b.txt"}));
  EXPECT_EQ(found("texts/**"), (Names{"a.txt", "b.txt", "more/c.txt"}));
  EXPECT_EQ(found("texts"), (Names{"a.txt", "b.txt", "more/c.txt"}));
  EXPECT_EQ(found("**/c.txt"), Names{"texts/more/c.txt"});
  EXPECT_EQ(found("texts/none*"), Names{});
}

TEST_F(Folder, NothingOutsideOfItIsRead) {
  fs::create_symlink(secret_, folder_.path("home/link.txt"));
  fs::create_symlink(folder_.path(""), folder_.path("home/up"));
  for (const std::string& pattern :
       {std::string("../secret.txt"), secret_, std::string("link.txt"), std::string("*.txt"),
        std::string("up/secret.txt"), std::string("up/*.txt"),
        std::string("texts/../../secret.txt"), std::string("up")}) {
    EXPECT_EQ(found(pattern), Names{}) << pattern;
  }
}

TEST_F(Folder, WhatIsTypedMayBeAnywhere) {
  InputFiles typed = files({"text=" + secret_, "text=" + folder_.path("home/texts/more")});
  const std::shared_ptr<const Input> given = typed.given("text");
  ASSERT_NE(given, nullptr);
  ASSERT_EQ(given->size(), 2u);
  EXPECT_EQ((*given)[0].name, "secret.txt");
  EXPECT_EQ((*given)[0].contents.view(), "secret\n");
  EXPECT_EQ((*given)[1].name, "c.txt");
  EXPECT_EQ(typed.given("other"), nullptr);
  EXPECT_THROW(files({"text"}), InputError);
  EXPECT_THROW(files({"text=" + folder_.path("missing")}).given("text"), InputError);
}

TEST_F(Folder, OutputStaysInsideOfItsOwn) {
  const OutputFolder out(folder_.path("new/out"));
  out.write({{"counts", Bytes("to 2\n")}, {"parts/0", Bytes("be 1\n")}}, ignore_warning);
  EXPECT_EQ(test::read_text(folder_.path("new/out/counts")), "to 2\n");
  EXPECT_EQ(test::read_text(folder_.path("new/out/parts/0")), "be 1\n");
  fs::create_symlink(folder_.path("home"), folder_.path("new/out/home"));
  fs::create_symlink(secret_, folder_.path("new/out/link"));
  for (const std::string& name : {std::string("../x"), std::string("/tmp/x"), std::string("home/x"),
                                  std::string("link"), std::string("a/../../x"), std::string("")}) {
    EXPECT_THROW(out.write({{name, Bytes("x")}}, ignore_warning), InputError) << name;
  }
  EXPECT_EQ(test::read_text(secret_), "secret");
  EXPECT_FALSE(fs::exists(folder_.path("home/x")));
}

}  // namespace
}  // namespace ordain::cli
