#include "tools/programs/runner/supervision/probe.h"

#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>

#include "tests/unit/runner/driver.h"

namespace ordain::runner {
namespace {

using Probe = RunnerTest;

// Prints what the probe finds where one call fails, as it does in a container or on an old kernel.
[[noreturn]] void probe_without(uint32_t call, uint32_t error) {
  sock_filter code[] = {{BPF_LD | BPF_W | BPF_ABS, 0, 0, 0},
                        {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, call},
                        {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ERRNO | error},
                        {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW}};
  const sock_fprog filter{4, code};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
  std::fputs(probe_kernel().c_str(), stderr);
  _exit(has_no_children() ? 0 : 1);
}

TEST_F(Probe, NamesTheMissingFeatureAndTheRemedy) {
  const ::testing::ExitedWithCode clean(0);
  EXPECT_EXIT(probe_without(SYS_ptrace, EPERM), clean, "ptrace is not permitted.*SYS_PTRACE");
  EXPECT_EXIT(probe_without(SYS_pidfd_getfd, EPERM), clean, "^$");
  EXPECT_EXIT(probe_without(SYS_personality, EPERM), clean, "^$");
  EXPECT_EXIT(probe_without(SYS_close_range, ENOSYS), clean, "lacks close_range.*Linux 5.9");
}

TEST_F(Probe, CpuidTrapsCanBeTurnedOff) {
  setenv("ORDAIN_REAL_CPUID", "1", 1);
  EXPECT_FALSE(traps_instructions());
  unsetenv("ORDAIN_REAL_CPUID");
}

}  // namespace
}  // namespace ordain::runner
