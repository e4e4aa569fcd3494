// The contract of the platform layer. It runs twice: with Linux's calls and with the fallbacks.
#include "sim/platform/platform.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "sim/platform/usable_memory.h"

namespace ordain::platform {
namespace {

bool closes_on_exec(int file) { return (fcntl(file, F_GETFD) & FD_CLOEXEC) != 0; }

[[noreturn]] void sleep_for_ever() {
  for (;;) pause();
}

#if defined(__linux__) && !defined(ORDAIN_POSIX_ONLY)
TEST(Platform, TheMemoryLimitIsTheLowestOfTheEnclosingControlGroups) {
  const std::string root = testing::TempDir() + "/ordain-cgroup-" + std::to_string(getpid());
  const auto put = [&](const std::string& path, const char* text) {
    std::filesystem::create_directories(std::filesystem::path(root + path).parent_path());
    std::ofstream(root + path) << text;
  };
  put("/proc/self/cgroup", "4:memory:/job\n0::/job/step\n");
  put("/sys/fs/cgroup/job/step/memory.max", "max\n");
  put("/sys/fs/cgroup/memory/job/memory.limit_in_bytes", "9223372036854771712\n");
  EXPECT_EQ(memory_limit(root), std::nullopt);
  put("/sys/fs/cgroup/job/memory.max", "5000\n");
  EXPECT_EQ(memory_limit(root), 5000U);
  put("/sys/fs/cgroup/memory/memory.limit_in_bytes", "3000\n");  // a container's own root
  EXPECT_EQ(memory_limit(root), 3000U);
  std::filesystem::remove_all(root);
}

TEST(Platform, JobsStayWithinTheQuotaTheAffinityMaskAndTheMemory) {
  const std::string root = testing::TempDir() + "/ordain-quota-" + std::to_string(getpid());
  const auto processors_with = [&](const std::string& path, const char* text) {
    std::filesystem::create_directories(std::filesystem::path(root + path).parent_path());
    std::ofstream(root + path) << text;
    return usable_processors(root);
  };
  cpu_set_t allowed{}, one{};
  ASSERT_EQ(sched_getaffinity(0, sizeof allowed, &allowed), 0);
  const auto all = static_cast<unsigned>(CPU_COUNT(&allowed));
  EXPECT_EQ(processors_with("/proc/self/cgroup", "4:cpu,cpuacct:/job\n0::/job/step\n"), all);
  EXPECT_EQ(processors_with("/sys/fs/cgroup/job/cpu.max", "50000 100000\n"), 1U);
  EXPECT_EQ(processors_with("/sys/fs/cgroup/job/cpu.max", "150000 100000\n"), std::min(all, 2U));
  EXPECT_EQ(processors_with("/sys/fs/cgroup/job/cpu.max", "max 100000\n"), all);
  EXPECT_EQ(processors_with("/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "1000\n"), all);
  EXPECT_EQ(processors_with("/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "-1\n"), all);
  EXPECT_EQ(processors_with("/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "1000\n"), 1U);
  std::filesystem::remove_all(root);

  EXPECT_EQ(usable_jobs(1), usable_processors());
  EXPECT_EQ(usable_jobs(UINT64_MAX), 1U);
  CPU_SET(sched_getcpu(), &one);
  ASSERT_EQ(sched_setaffinity(0, sizeof one, &one), 0);
  EXPECT_EQ(usable_jobs(1), 1U);
  sched_setaffinity(0, sizeof allowed, &allowed);
}
#endif

TEST(Platform, PipesAndSocketsCarryBytesAndCloseOnExec) {
  for (const std::array<int, 2>& ends : {make_pipe(), make_socket_pair()}) {
    char byte = 0;
    EXPECT_EQ(write(ends[1], "x", 1), 1);
    EXPECT_EQ(read(ends[0], &byte, 1), 1);
    EXPECT_EQ(byte, 'x');
    for (const int end : ends) {
      EXPECT_TRUE(closes_on_exec(end));
      close(end);
    }
  }
}

TEST(Platform, SendingToAClosedSocketRaisesNoSignal) {
  const std::array<int, 2> ends = make_socket_pair();
  close(ends[0]);
  EXPECT_EQ(send_quietly(ends[1], "x"), -1);
  close(ends[1]);
}

TEST(Platform, AnAnonymousFileHasNoName) {
  const int file = make_anonymous_file();
  EXPECT_EQ(write(file, "abc", 3), 3);
  EXPECT_TRUE(sync_data(file));
  struct stat status {};
  ASSERT_EQ(fstat(file, &status), 0);
  EXPECT_EQ(status.st_nlink, 0u);
  EXPECT_EQ(status.st_size, 3);
  EXPECT_TRUE(closes_on_exec(file));
  close(file);
  EXPECT_FALSE(sync_data(file));
}

TEST(Platform, KnowsItsOwnExecutable) {
  const std::string argv0 = testing::internal::GetArgvs().front();
  remember_program_name(argv0.c_str());
  EXPECT_TRUE(std::filesystem::path(own_executable()).is_absolute());
  EXPECT_TRUE(std::filesystem::equivalent(own_executable(), argv0));
  EXPECT_TRUE(std::filesystem::equivalent(own_executable_to_run(), argv0));
}

// The pipe reaches its end only when the grandchild, which holds it open, has ended.
TEST(Platform, AProcessEndsWithItsParent) {
  const std::array<int, 2> ends = make_pipe();
  const pid_t child = fork();
  if (child == 0) {
    if (fork() == 0) {
      exit_with_parent();
      if (write(ends[1], "x", 1) != 1) _exit(1);
    }
    sleep_for_ever();
  }
  close(ends[1]);
  char byte = 0;
  EXPECT_EQ(read(ends[0], &byte, 1), 1);
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
  EXPECT_EQ(read(ends[0], &byte, 1), 0);
  close(ends[0]);
}

TEST(Platform, TellsASleepingProcessFromAStoppedOne) {
  const pid_t child = fork();
  if (child == 0) sleep_for_ever();
  const auto becomes_asleep = [&](bool asleep) {
    for (int attempt = 0; attempt < 1000; ++attempt, usleep(10'000)) {
      const std::optional<ProcessUsage> usage = process_usage(child);
      if (usage && usage->asleep == asleep && usage->resident_bytes > 4096) return true;
    }
    return false;
  };
  EXPECT_TRUE(becomes_asleep(true));
  kill(child, SIGSTOP);
  EXPECT_TRUE(becomes_asleep(false));
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
}

}  // namespace
}  // namespace ordain::platform
