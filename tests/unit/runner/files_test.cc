// A node's folder: what it shows, what survives a power loss, and what lies beyond it.
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <filesystem>

#include "sim/program/page_cache.h"
#include "tests/unit/runner/driver.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

using Files = RunnerTest;
using Images = std::vector<ProgramFiles>;

// Returns the small files that a power loss after each sync keeps, with FileSystem::only_synced.
Images synced_images(const Driver& node) {
  hosting::PageCache cache({.file_system = FileSystem::only_synced});
  Images images;
  for (const FileChange& change : node.changes) {
    cache.apply({0, {change}});
    if (!change.is_sync()) continue;
    ProgramFiles& files = images.emplace_back();
    for (const auto& [name, number] : cache.on_disk().names) {
      const FileImage::Inode& inode = cache.on_disk().inodes.at(number);
      files[name + (S_ISDIR(inode.mode) ? "/" : "")] = inode.contents.page(0);
    }
  }
  return images;
}

TEST_F(Files, ContentsAreDurableAsOfTheirLastSync) {
  const Driver node = python(R"(
a, b = (os.open(name, os.O_WRONLY | os.O_CREAT) for name in 'ab')
os.write(a, b'one'), os.write(b, b'lost'), os.fsync(a)
os.write(a, b'two'), os.mkdir('d'), os.rename('a', 'd/c'), os.fsync(os.open('.', os.O_RDONLY))
os.fdatasync(a)
os.write(os.open('s', os.O_WRONLY | os.O_CREAT | os.O_DSYNC), b'now')
os.unlink('s'), os.sync()
os.unlink('b'))");
  EXPECT_EQ(synced_images(node), (Images{{{"a", "one"}, {"b", ""}},
                                         {{"b", ""}, {"d/", ""}, {"d/c", "one"}},
                                         {{"b", ""}, {"d/", ""}, {"d/c", "onetwo"}},
                                         {{"b", ""}, {"d/", ""}, {"d/c", "onetwo"}, {"s", "now"}},
                                         {{"b", "lost"}, {"d/", ""}, {"d/c", "onetwo"}}}));
}

TEST_F(Files, RestoredFilesAreInEveryNameOfTheFolderAndStayDurable) {
  const ProgramFiles files{{"d/f", "x"}, {"d/", ""}, {"e/", ""}};
  const Driver node = shell(
      "cat d/f /proc/self/cwd/d/f ~/d/f $PWD/e/../d/f; echo new > d/f; sync e", {.files = files});
  EXPECT_EQ(node.seen.out, "xxxx");
  EXPECT_EQ(synced_images(node), (Images{files, files}));
}

TEST_F(Files, TimesAndInodesAreVirtual) {
  Driver node = shell("touch b c; sleep 2; mkdir a; echo >> c; ls; stat -c '%n %i %Y' *");
  EXPECT_EQ(node.run_for(3 * kSecond).seen.out,
            "a\nb\nc\na 4 1750000002\nb 2 1750000000\nc 3 1750000002\n");
}

TEST_F(Files, ALargeDirectoryCanBeRemovedWhileItIsRead) {
  const Driver node = python(R"(
for i in range(400): open(f'{i:0200}', 'w').close()
print(len([os.unlink(entry) for entry in os.scandir()]), os.listdir()))");
  EXPECT_EQ(node.seen.out, "400 []\n");
}

TEST_F(Files, AProgramInTmpFindsItsModulesAndWritesToItsFolder) {
  std::string folder = "/tmp/runner-test-XXXXXX";
  ASSERT_NE(mkdtemp(folder.data()), nullptr);
  std::filesystem::copy(outside.file("helper.py", "word = 'found'"), folder);
  std::filesystem::copy(outside.file("main.py", R"(import sys
sys.dont_write_bytecode = False
open(sys.path[0] + '/log', 'w').write('mine')
import helper
print(helper.word, open(sys.path[0] + '/log').read()))"),
                        folder);
  const Driver node = start({find_python(), folder + "/main.py"});
  EXPECT_EQ(node.seen.out, "found mine\n") << node.seen.log;
  EXPECT_EQ(names_in(folder), (std::vector<std::string>{"helper.py", "main.py"}));
  EXPECT_TRUE(files_opened().contains(folder + "/helper.py"));
  EXPECT_TRUE(files_opened().contains(find_python()));
  EXPECT_FALSE(files_opened().contains(folder + "/log"));
  std::filesystem::remove_all(folder);
}

TEST_F(Files, NothingOutsideTheFolderChanges) {
  const std::vector<std::string> parents{"/tmp", "/var/tmp", std::filesystem::current_path()};
  for (const std::string& parent : parents) {
    std::string folder = parent + "/runner-test-XXXXXX";
    ASSERT_NE(mkdtemp(folder.data()), nullptr);
    std::filesystem::copy(outside.file("file", "intact"), folder);
    std::filesystem::create_directory(folder + "/empty");
    struct stat before {
    }, after{};
    stat((folder + "/file").c_str(), &before);
    const Driver node = python("real = '" + folder + R"('
directory, file = os.open(real, os.O_RDONLY), os.open(real + '/file', os.O_RDONLY)
os.symlink(real, 'link'), os.symlink(real + '/file', 'short'), open('own', 'w').close()
def attempt(action, *arguments, **options):
    try: action(*arguments, **options)
    except OSError: return
    if not real.startswith(('/tmp/', '/var/', '/run/', '/data/')): print(action, arguments)
attempt(os.fchmod, file, 0), attempt(os.utime, file)
attempt(os.unlink, 'file', dir_fd=directory), attempt(os.mkdir, 'new', dir_fd=directory)
for base in real, 'link', '../' + real, f'/proc/self/fd/{directory}', '/proc/self/root' + real:
    path = base + '/file'
    attempt(os.truncate, path, 0), attempt(os.chmod, path, 0), attempt(os.utime, path)
    attempt(os.link, path, 'hard'), attempt(os.rename, path, 'taken'), attempt(os.unlink, path)
    attempt(os.rmdir, base + '/empty'), attempt(os.mkdir, base + '/new')
    attempt(os.symlink, 'x', base + '/new'), attempt(os.link, 'own', base + '/new')
    attempt(os.mkfifo, base + '/new'), attempt(os.setxattr, path, 'user.x', b'')
    attempt(os.open, path, os.O_RDONLY | os.O_TRUNC), attempt(open, base + '/new', 'w')
for path in 'short', f'/proc/self/fd/{file}', f'/dev/fd/{file}': attempt(open, path, 'w')
attempt(os.rename, 'own', real + '/file')
print('done'))");
    EXPECT_EQ(node.seen.out, "done\n") << node.seen.log;
    if (parent == "/tmp") {
      EXPECT_EQ(node.refused.at(0), "fchmod(" + folder +
                                        "/file): a node can change only its own folder, /tmp, "
                                        "/var, /run, /data and /dev/shm");
    }
    stat((folder + "/file").c_str(), &after);
    EXPECT_EQ(names_in(folder), (std::vector<std::string>{"empty", "file"}));
    EXPECT_EQ(contents_of(folder + "/file"), "intact");
    EXPECT_EQ(after.st_ctim.tv_nsec, before.st_ctim.tv_nsec);
    std::filesystem::remove_all(folder);
  }
}

TEST_F(Files, NoSocketReachesAListener) {
  const Descriptor tcp(socket(AF_INET, SOCK_STREAM, 0)), local(socket(AF_UNIX, SOCK_DGRAM, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof address;
  ASSERT_EQ(bind(tcp.get(), reinterpret_cast<sockaddr*>(&address), size), 0);
  ASSERT_EQ(listen(tcp.get(), 1), 0);
  ASSERT_EQ(getsockname(tcp.get(), reinterpret_cast<sockaddr*>(&address), &size), 0);
  sockaddr_un name{AF_UNIX, {}};
  const std::string path = outside.path("socket");
  path.copy(name.sun_path, sizeof name.sun_path - 1);
  ASSERT_EQ(bind(local.get(), reinterpret_cast<sockaddr*>(&name), sizeof name), 0);

  const Driver node =
      python("port, path = " + std::to_string(ntohs(address.sin_port)) + ", '" + path + R"('
from socket import *
end = socketpair(AF_UNIX, SOCK_DGRAM)[0]
for action in (lambda: socket().connect(('127.0.0.1', port)), lambda: end.connect(path),
               lambda: end.sendto(b'x', path), lambda: end.sendmsg([b'x'], [], 0, path)):
    try: action()
    except PermissionError: print('no', end=' '))");
  EXPECT_EQ(node.seen.out, "no no no no ");
  const std::string why = "): a node can reach only its own sockets";
  EXPECT_EQ(node.refused, (std::vector<std::string>{"socket(AF_INET): there is no network",
                                                    "connect(" + path + why, "sendto(" + path + why,
                                                    "sendmsg(" + path + why}));
  EXPECT_FALSE(tcp.is_ready(POLLIN));
  EXPECT_FALSE(local.is_ready(POLLIN));
}

TEST_F(Files, NoSignalReachesAnotherProcess) {
  const Driver node = shell("kill -0 " + std::to_string(getpid()) + " || echo refused");
  EXPECT_EQ(node.seen.out, "refused\n");
  EXPECT_EQ(node.refused,
            std::vector<std::string>{"kill: a node can signal only its own processes"});
}

}  // namespace
}  // namespace ordain::runner
