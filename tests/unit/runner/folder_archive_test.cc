// What tar unpacks from the archive of a crash.
#include "tools/programs/folder_archive.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include "tests/support/process.h"

namespace ordain::programs {
namespace {

constexpr uint64_t kGigabyte = 1'000'000'000;

FoldersByNode folder_with_each_kind_of_file() {
  FileImage image;
  image.names = {{"caf\u00e9", 2}, {"dir", 3},  {"dir/hole", 4}, {"dir/wal", 5},
                 {"hard", 5},      {"soft", 6}, {"void", 7}};
  image.inodes[2] = {.mode = S_IFREG | 0755, .modified = 5'000'000'007};
  image.inodes[2].contents.write(0, "abc");
  image.inodes[3] = {.mode = S_IFDIR | 0750};
  image.inodes[4] = {.mode = S_IFREG | 0600, .contents = {.size = kGigabyte}};
  image.inodes[5] = {.mode = S_IFREG | 0600, .contents = {.size = 2 * kGigabyte}};
  image.inodes[5].contents.write(1, "first");
  image.inodes[5].contents.write(kGigabyte, "second");
  image.inodes[6] = {.mode = S_IFLNK | 0777, .target = "dir/wal"};
  image.inodes[7] = {.mode = S_IFREG | 0600};
  return {{"n1", std::make_shared<const FileImage>(image)}};
}

TEST(FolderArchive, KeepsNamesModesTimesLinksAndHoles) {
  const FoldersByNode folders = folder_with_each_kind_of_file();
  const std::string archive = folder_archive(folders, 100'000).value_or("");
  EXPECT_LT(archive.size(), 100'000U);
  EXPECT_EQ(folder_archive(folders, 100'000), archive);
  EXPECT_EQ(folder_archive(folders, 4000), std::nullopt);
  const test::TemporaryFolder folder;
  const std::string script = R"sh(tar -xpf "$0" && cd n1 && stat -c '%n %a %.9Y' caf* dir &&
    stat -c '%n %s %h' dir/* void && readlink soft && cat caf* &&
    head -c 6 hard | tr '\0' . && tail -c +1000000000 hard | head -c 8 | tr '\0' .)sh";
  const test::Finished unpacked = test::run_process(
      {"/bin/sh", "-c", script, folder.file("crash.tar", archive)}, {.folder = folder.path("")});
  EXPECT_EQ(unpacked.err, "");
  EXPECT_EQ(unpacked.out,
            "caf\u00e9 755 5.000000007\ndir 750 5.000000007\ndir/hole 1000000000 1\n"
            "dir/wal 2000000000 2\nvoid 0 1\ndir/wal\nabc.first.second.");
}

}  // namespace
}  // namespace ordain::programs
