#include "tools/files/output_file.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "sim/base/error.h"
#include "tests/support/process.h"
#include "tools/files/path_claims.h"

namespace ordain::cli {
namespace {

namespace fs = std::filesystem;
using test::read_text;
using test::TemporaryFolder;

size_t files_in(const TemporaryFolder& folder) {
  return static_cast<size_t>(
      std::distance(fs::directory_iterator(folder.path("")), fs::directory_iterator()));
}

TEST(OutputFile, TakesItsNameWhenItIsWhole) {
  const TemporaryFolder folder;
  const std::string path = folder.file("a.json", "old");
  OutputFile file("--out", path);
  EXPECT_EQ(files_in(folder), 1u);
  file.write("new");
  EXPECT_EQ(read_text(file.flush()), "new");
  EXPECT_EQ(read_text(path), "old");
  file.close();
  EXPECT_EQ(read_text(path), "new");
  EXPECT_EQ(files_in(folder), 1u);
}

TEST(OutputFile, LeavesTheOldContentsWhereItIsNotClosed) {
  const TemporaryFolder folder;
  const std::string path = folder.file("a.json", "old");
  { OutputFile("--out", path).write("half of it"); }
  EXPECT_EQ(read_text(path), "old");
  EXPECT_EQ(files_in(folder), 1u);
}

TEST(OutputFile, CanBeReadAfterItsInodeIsReused) {
  const TemporaryFolder folder;
  const PathClaimScope claims;
  const std::string path = folder.file("a.json", "first");
  claim_output("--out", path);
  fs::rename(path, folder.path("reused"));
  claim_output("--out", folder.file("a.json", "second"));
  fs::rename(folder.path("reused"), path);
  EXPECT_NO_THROW(note_input(path));
}

TEST(OutputFile, ChangesWhatALinkPointsTo) {
  const TemporaryFolder folder;
  const std::string path = folder.file("a.json", "old");
  fs::create_symlink(path, folder.path("link"));
  OutputFile file("--out", folder.path("link"));
  file.write("new");
  file.close();
  EXPECT_EQ(read_text(path), "new");
  EXPECT_TRUE(fs::is_symlink(folder.path("link")));
}

TEST(OutputFile, RefusesWhatCannotBeWritten) {
  const TemporaryFolder folder;
  EXPECT_THROW(OutputFile("--out", folder.path("no/such/folder.json")), InputError);
  EXPECT_THROW(OutputFile("--out", folder.path("")), InputError);
  OutputFile full("--out", "/dev/full");
  full.write("x");
  EXPECT_THROW(full.close(), InputError);
}

}  // namespace
}  // namespace ordain::cli
