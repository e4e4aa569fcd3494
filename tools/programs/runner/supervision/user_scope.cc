#include "tools/programs/runner/supervision/user_scope.h"

#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>

#include "tools/programs/runner/os.h"

// This file makes raw system calls, because the C library would change the ids of all threads.
namespace ordain::runner {

UserScope::UserScope(const std::optional<Account>& user) {
  if (!user) return;
  real_group_ = getgid();
  effective_group_ = getegid();
  groups_.resize(std::max(getgroups(0, nullptr), 0));
  getgroups(static_cast<int>(groups_.size()), groups_.data());
  prctl(PR_GET_PDEATHSIG, &parent_death_signal_);
  checked(syscall(SYS_setgroups, 0, nullptr), "change its groups");
  if (syscall(SYS_setresgid, user->gid, user->gid, -1) != 0 ||
      syscall(SYS_setresuid, user->uid, user->uid, -1) != 0) {
    const int error = errno;
    restore();
    errno = error;
    checked(-1, "change its user");
  }
  if (parent_death_signal_ != 0) prctl(PR_SET_PDEATHSIG, parent_death_signal_);
  is_active_ = true;
}

UserScope::~UserScope() {
  if (is_active_) restore();
}

void UserScope::restore() const {
  if (syscall(SYS_setresuid, 0, 0, -1) != 0 ||
      syscall(SYS_setresgid, real_group_, effective_group_, -1) != 0 ||
      syscall(SYS_setgroups, groups_.size(), groups_.data()) != 0) {
    std::abort();  // the saved ids permit these calls
  }
  if (parent_death_signal_ != 0) prctl(PR_SET_PDEATHSIG, parent_death_signal_);
}

bool become_user(const Account& user) {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> none{};
  return syscall(SYS_setgroups, 0, nullptr) == 0 &&
         syscall(SYS_setresgid, user.gid, user.gid, user.gid) == 0 &&
         syscall(SYS_setresuid, user.uid, user.uid, user.uid) == 0 &&
         syscall(SYS_capset, &header, none.data()) == 0;
}

}  // namespace ordain::runner
