// The parts of an ordinary Linux that a node has: /tmp, /dev/shm, /proc, kernel AIO and others.
#include <filesystem>
#include <fstream>

#include "tests/support/paths.h"
#include "tests/unit/runner/driver.h"
#include "tests/unit/runner/wired.h"

namespace ordain::runner {
namespace {

using OrdinaryLinux = RunnerTest;

TEST_F(OrdinaryLinux, CallsBehaveAsOnTheHost) {
  const std::string script = test::source_dir() + "/tests/runner/linux_calls.py";
  const test::Finished native =
      test::run_process({"/usr/bin/env", "-C", outside.path(""), find_python(), "-S", script});
  ASSERT_EQ(native.out, "done\n") << native.err;
  for (const ProgramStart& how : {ProgramStart{}, Wired(1).start_of(0)}) {
    Driver node = start({find_python(), "-S", script}, how);
    node.schedule = how.network ? 1 : 0;
    EXPECT_EQ(node.run_for(5 * kSecond).seen.out, "done\n") << node.seen.log << node.why_ended;
    EXPECT_EQ(node.refused, std::vector<std::string>{});
  }
}

// The host is no reference for this: a chroot may have no /sys.
TEST_F(OrdinaryLinux, SysListsOneProcessor) {
  for (const ProgramStart& how : {ProgramStart{}, Wired(1).start_of(0)}) {
    const Driver node = python(
        "print([name for name in os.listdir('/sys/devices/system/cpu') if 'cpu' in name])", how);
    EXPECT_EQ(node.seen.out, "['cpu0']\n") << node.seen.log;
  }
}

TEST_F(OrdinaryLinux, TwoNodesShareNoLockSocketOrCounter) {
  const std::string script = R"(
import ctypes, fcntl, socket
fcntl.flock(os.open(os.environ['OUTSIDE'], 0), fcntl.LOCK_EX | fcntl.LOCK_NB)
end, libc = socket.socket(socket.AF_UNIX), ctypes.CDLL(None)
end.bind('\0name'), os.mkdir('/dev/shm/a'), os.mkdir('/tmp/a')
watcher = libc.inotify_init()
libc.inotify_add_watch(watcher, b'/tmp', 64), os.rename('/tmp/a', '/tmp/b')
print(os.read(watcher, 99)[8], os.listdir(), os.listdir('/tmp')), input())";
  const Driver first = python(script), second = python(script);
  EXPECT_EQ(first.seen.out, "1 [] ['b']\n") << first.seen.log;
  EXPECT_EQ(first.seen, second.seen);
}

TEST_F(OrdinaryLinux, TheHostsTmpShowsOnlyFoldersWithCode) {
  std::string folder = "/tmp/runner-test-XXXXXX";
  ASSERT_NE(mkdtemp(folder.data()), nullptr);
  std::ofstream(folder + "/state") << "old";
  std::filesystem::permissions(folder + "/state", std::filesystem::perms::owner_all);
  std::ofstream(folder + "/code.py") << "";
  Driver node = python(R"(
folder = input()
state, exists = folder + '/state', os.path.exists
print(exists(folder), exists(state), exists(folder + '/code.py'))
open(state, 'a').write('er'), print(open(state).read()), os.unlink(state), print(exists(state)))");
  EXPECT_EQ(node.send(folder + "\n").run_for(kSecond).seen.out, "False False True\nolder\nFalse\n")
      << node.seen.log;
  EXPECT_EQ(test::read_text(folder + "/state"), "old");
  std::filesystem::remove_all(folder);
}

TEST_F(OrdinaryLinux, SharedMemorySurvivesAKillButNoPowerLoss) {
  const Driver first = shell("echo 1 > /tmp/a; echo 2 > /dev/shm/a; mkfifo f; sync /dev/shm/a");
  const auto image = std::make_shared<FileImage>();
  for (const FileChange& change : first.changes) {
    EXPECT_FALSE(change.is_sync());
    image->apply(change);
  }
  const std::string look = "test -p f && cat /tmp/a /dev/shm/a";
  ProgramStart how{.disk = image};
  EXPECT_EQ(shell(look, how).seen.out, "1\n");
  how.kernel = std::make_shared<const KernelState>();
  EXPECT_EQ(shell(look, how).seen.out, "1\n2\n");
}

TEST_F(OrdinaryLinux, AnUnnamedFileLastsOnlyIfItIsLinked) {
  const Driver first = python(R"(
create = lambda: os.open('.', os.O_TMPFILE | os.O_WRONLY)
kept = create()
os.write(kept, b'data')
for _ in range(5): os.close(create())
import ctypes
ctypes.CDLL(None).linkat(kept, b'', -100, b'kept', 0x1000)  # AT_FDCWD, AT_EMPTY_PATH
)");
  const auto image = std::make_shared<FileImage>();
  for (const FileChange& change : first.changes) image->apply(change);
  EXPECT_EQ(image->names.size(), 2U) << first.seen.log;
  const Driver second = shell("cat kept", {.disk = image});
  EXPECT_EQ(second.seen.out, "data");
  for (const FileChange& change : second.changes) image->apply(change);
  EXPECT_EQ(image->names.size(), 1U);
}

TEST_F(OrdinaryLinux, ACopyKeepsTheTimeoutOfASocketPair) {
  const Driver node = python(R"(
from socket import *
near, far = socketpair()
near.setsockopt(SOL_SOCKET, SO_RCVTIMEO, b'\1' + bytes(15)), input()
try: near.recv(1)
except BlockingIOError: print('timed out'))");
  Driver copy(node.program->copy());
  ASSERT_NE(copy.program, nullptr);
  copy.now = node.now;
  EXPECT_EQ(copy.send("\n").run_for(2 * kSecond).seen.out, "timed out\n") << copy.seen.log;
}

TEST_F(OrdinaryLinux, ProcListsAListenerWithItsDescriptor) {
  const Driver node = python(R"(
import socket
end = socket.create_server(('127.0.0.1', 80))
row = open('/proc/net/tcp').readlines()[1].split()
print(row[1], row[3], os.readlink(f'/proc/self/fd/{end.fileno()}') == f'socket:[{row[9]}]'))",
                             Wired(1).start_of(0));
  EXPECT_EQ(node.seen.out, "0100007F:0050 0A True\n") << node.seen.log;
}

TEST_F(OrdinaryLinux, ASynchronousAioWriteCompletesWithTheDisk) {
  Driver node = python(R"(
import ctypes, struct
call, context, data = ctypes.CDLL(None).syscall, ctypes.c_ulong(), ctypes.create_string_buffer(32)
file, done = os.open('log', os.O_RDWR | os.O_CREAT | os.O_DSYNC), os.eventfd(0)
request = struct.pack('16xHhIQQ16xII', 1, 0, file, ctypes.addressof(data), 4, 1, done)
setup, submit, get_events = (206, 209, 208) if os.uname().machine == 'x86_64' else (0, 2, 4)
call(setup, 8, ctypes.byref(context))
call(submit, context, 1, ctypes.byref(ctypes.c_char_p(request)))
print(call(get_events, context, 0, 1, data, None)), os.read(done, 8)
print(call(get_events, context, 1, 1, data, None), data.raw[16]))",
                       {.sync_blocks = true});
  EXPECT_EQ(node.run_for(kSecond).seen.out, "0\n") << node.seen.log;
  EXPECT_EQ(node.program->step({.now = node.now, .syncs_done = 1}).pieces.at(0).text, "1 4\n");
}

}  // namespace
}  // namespace ordain::runner
