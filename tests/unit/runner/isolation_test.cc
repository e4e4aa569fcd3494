// A program under another user, and files that are hidden from it.
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "sim/base/error.h"
#include "tests/unit/runner/driver.h"
#include "tools/programs/launcher.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

constexpr Account kStudent{54321, 54322};

// The parameter is the folder for the test's files. The runner treats /tmp specially.
class Isolated : public RunnerTest, public ::testing::WithParamInterface<const char*> {
 protected:
  void SetUp() override {
    RunnerTest::SetUp();
    root = std::string(GetParam()) + "/isolation-test-XXXXXX";
    ASSERT_NE(mkdtemp(root.data()), nullptr);
    chmod(root.c_str(), 0755);
    program.bin = find_python();
  }
  void TearDown() override {
    launcher.reset();
    std::filesystem::remove_all(root);
    RunnerTest::TearDown();
  }

  std::string put(const std::string& name, const std::string& text, mode_t mode = 0644) const {
    const std::filesystem::path path = root + "/" + name;
    const mode_t before = umask(022);
    std::filesystem::create_directories(path.parent_path());
    umask(before);
    std::ofstream(path) << text;
    chmod(path.c_str(), mode);
    return path.string();
  }

  // In the script, show() prints an action's result or the name of its error.
  Driver run(const std::string& script, const ProgramStart& how = {}) {
    program.arguments = {"-Suc", "import errno, os, sys\nroot = '" + root + R"('
def show(action, *arguments, **options):
    try: print(action(*arguments, **options), end=' ')
    except OSError as error: print(errno.errorcode[error.errno], end=' ')
def read(path): return open(path).read()
)" + script};
    launcher = programs::make_launcher(program);
    ProgramLauncher::Started started = launcher->start(how);
    Driver node(std::move(started.program));
    for (const auto& piece : started.output.pieces) node.seen.out += piece.text;
    node.seen.calls = started.output.calls;
    node.now = ProgramLauncher::kHeadStart;
    EXPECT_EQ(started.output.log, "");
    return node;
  }

  std::string refusal() const {
    try {
      programs::make_launcher(program);
      return "";
    } catch (const InputError& error) {
      return error.what();
    }
  }

  std::string root;
  programs::ProgramCommand program;
  std::shared_ptr<ProgramLauncher> launcher;
};

class OtherUser : public Isolated {
 protected:
  void SetUp() override {
    Isolated::SetUp();
    if (const std::string why = why_cannot_run_as(kStudent); !why.empty()) GTEST_SKIP() << why;
    program.user = kStudent;
  }
};

INSTANTIATE_TEST_SUITE_P(In, Isolated, ::testing::Values("/tmp", "/var/tmp"));
INSTANTIATE_TEST_SUITE_P(In, OtherUser, ::testing::Values("/tmp", "/var/tmp"));

TEST_P(Isolated, HiddenFilesAreAbsentUnderEveryName) {
  put("open", "text");
  put("secret", "key");
  put("tests/deep/case", "answer");
  std::filesystem::copy("/bin/sh", root + "/tests/solution");
  put("script", "#!" + root + "/tests/solution\necho ran", 0755);
  std::filesystem::create_hard_link(root + "/secret", root + "/hard");
  std::filesystem::create_hard_link(root + "/tests/deep/case", root + "/hard-case");
  std::filesystem::create_symlink("tests/deep", root + "/soft");
  program.hidden_paths = {root + "/secret", root + "/soft/../", root + "/results"};
  Driver node = run(R"(
input(), read(root + '/open'), os.symlink(root, 'mine')
folder = os.open(os.path.dirname(root + '/open'), os.O_RDONLY)
names = ('secret', 'hard', 'hard-case', 'soft/case', 'tests', 'tests/deep/case', 'tests/../open',
         'tests/solution', 'results')
def expect_absent(action, *arguments, **options):
    try: print('found', arguments, action(*arguments, **options))
    except FileNotFoundError: pass
for name in names:
    for base in root, 'mine', '../' + root, f'/proc/self/fd/{folder}':
        for action in read, os.stat, os.lstat, os.listdir, os.readlink, os.chdir:
            expect_absent(action, f'{base}/{name}')
    expect_absent(os.open, name, os.O_RDONLY, dir_fd=folder)
for name in 'tests/solution', 'script': expect_absent(os.execv, f'{root}/{name}', ['sh'])
print(sorted(os.listdir(root)), os.system(f'cat {root}/open {root}/secret 2>/dev/null') != 0)
if root.startswith('/tmp'):  # a folder of the node that shadows a link
    os.mkdir(root + '/soft'), expect_absent(read, root + '/soft/case')
)");
  put("results", "written later");
  EXPECT_EQ(node.send("\n").run_for(kSecond).seen.out, "text['open', 'script', 'soft'] True\n");
  EXPECT_EQ(node.seen.log, "");
  EXPECT_FALSE(launcher->files_read().contains(root + "/secret"));
}

TEST_P(Isolated, AVisibleFolderInsideAHiddenOneShowsOnlyItself) {
  put("lab/lab.json", "{}");
  put("lab/students/bob/node.py", "");
  put("lab/students/ann/key", "");
  program.bin = put("lab/students/ann/node", "#!/bin/sh\n", 0755);
  program.hidden_paths = {root + "/lab", root + "/lab/students/ann/key"};
  EXPECT_NE(refusal().find("hidden from the program"), std::string::npos);
  program.visible_paths = {root + "/lab/students/ann"};
  EXPECT_EQ(refusal(), "");
  program.bin = find_python();
  EXPECT_EQ(run(R"(
os.chdir(root + '/lab/students/ann'), show(len, read('node'))
for path in 'key', '../bob/node.py', '../../lab.json': show(read, path)
show(os.listdir, '.'), show(os.path.exists, '../bob'), show(os.path.isdir, '../..'))")
                .seen.out,
            "10 ENOENT ENOENT ENOENT ['node'] False True ");
}

TEST_P(Isolated, AProgramSeesNothingOfOrdainsProcess) {
  EXPECT_EQ(run("ordain = " + std::to_string(getpid()) + R"(
show(read, f'/proc/{ordain}/cmdline'), show(read, f'/proc/{ordain}/environ')
show(list, (int(id) - os.getpid() for id in os.listdir('/proc') if id.isdigit()))
show(sorted, os.environ))")
                .seen.out,
            "ENOENT ENOENT [0] ['ANTITHESIS_OUTPUT_DIR', 'ANTITHESIS_SDK_LOCAL_OUTPUT', "
            "'HOME', 'LANG', 'MALLOC_MMAP_THRESHOLD_', 'MALLOC_TRIM_THRESHOLD_', "
            "'ORDAIN_RANDOM_SEED', 'PATH', 'PWD', "
            "'PYTHONDONTWRITEBYTECODE', 'PYTHONHASHSEED', 'TMPDIR', 'TZ', 'USER'] ");
}

TEST_P(OtherUser, TheRunnerDoesNothingThatTheUserCouldNot) {
  put("private", "key", 0640);
  put("closed/file", "answer");
  chmod((root + "/closed").c_str(), 0750);
  const Driver node = run(R"(
show(read, root + '/private'), show(os.access, root + '/private', os.R_OK)
show(os.listdir, root + '/closed'), show(os.path.exists, root + '/closed/file'))");
  EXPECT_EQ(node.seen.out, "EACCES False EACCES False ");
  EXPECT_FALSE(launcher->files_read().contains(root + "/private"));
  EXPECT_EQ(geteuid(), 0U);
  EXPECT_EQ(contents_of(root + "/private"), "key");
}

TEST_P(OtherUser, TheProcessHasNoOtherIdsOrCapabilities) {
  const Driver node = run("os.mkdir('d'), input()", {.cold = true});
  int found = 0;
  for (const std::string& id : names_in("/proc")) {
    if (contents_of("/proc/" + id + "/cmdline").find(root) == std::string::npos) continue;
    const std::string status = contents_of("/proc/" + id + "/status");
    EXPECT_NE(status.find("Uid:\t54321\t54321\t54321\t54321"), std::string::npos);
    EXPECT_NE(status.find("Gid:\t54322\t54322\t54322\t54322"), std::string::npos);
    EXPECT_NE(status.find("Groups:\t \n"), std::string::npos);
    EXPECT_EQ(number_after(status, "CapPrm:", 16), 0U);
    ++found;
  }
  EXPECT_EQ(found, 1);
}

TEST_P(OtherUser, ARunAndItsCopyAreTheSameAsUnderRoot) {
  const std::string script = R"(
log = open('d/old', 'a')
print(os.getuid(), os.getresgid(), os.getgroups(), os.stat('d/old').st_uid, os.fstat(1).st_gid)
input(), log.write('er'), log.flush(), os.fsync(log), os.rename('d/old', 'new')
os.system('cat new > /dev/stdout'))";
  const ProgramStart how{.files = {{"d/old", "long"}}};
  Driver node = run(script, how);
  std::optional<Driver> copy = node.copy();
  ASSERT_TRUE(copy.has_value());
  EXPECT_EQ(node.send("\n").run_for(kSecond).seen.out, "0 (0, 0, 0) [] 0 0\nlonger");
  EXPECT_EQ(copy.value().send("\n").run_for(kSecond).seen, node.seen);
  program.user.reset();
  EXPECT_EQ(run(script, how).send("\n").run_for(kSecond).seen, node.seen);
}

TEST_P(OtherUser, AProgramThatTheUserCannotStartIsRefused) {
  const auto expect_refusal = [&](const std::string& words) {
    EXPECT_NE(refusal().find(words), std::string::npos) << refusal();
  };
  program.arguments = {put("node.py", "", 0600)};
  expect_refusal("cannot read " + root + "/node.py");
  program.arguments = {};
  program.bin = put("node", "#!/bin/sh\n", 0744);
  expect_refusal("cannot execute " + root + "/node");
  program.bin = put("closed/node", "#!/bin/sh\n", 0755);
  chmod((root + "/closed").c_str(), 0700);
  expect_refusal("cannot enter " + root + "/closed");
  program.bin = put("node", "#!" + root + "/closed/node\n", 0755);
  expect_refusal("the interpreter");
  program.user = Account{0, 0};
  expect_refusal("not an unprivileged user");
}

}  // namespace
}  // namespace ordain::runner
