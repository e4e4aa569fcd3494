// Makes the calling thread, and only that one, act as the program's user.
//
// The runner does all its work for a program in such a scope. The kernel then refuses it whatever
// it would refuse the program, new files and pipes belong to the user, and tracing needs no
// CAP_SYS_PTRACE, which containers lack. The saved user id stays root, so the user cannot trace
// Ordain.
#pragma once

#include <sys/types.h>

#include <optional>
#include <vector>

#include "tools/programs/runner/runner.h"

namespace ordain::runner {

class UserScope {
 public:
  // Does nothing without a user. Otherwise requires root, and throws RunAborted on failure.
  explicit UserScope(const std::optional<Account>& user);
  UserScope(const UserScope&) = delete;
  UserScope& operator=(const UserScope&) = delete;
  ~UserScope();

 private:
  void restore() const;

  bool is_active_ = false;
  gid_t real_group_ = 0, effective_group_ = 0;
  std::vector<gid_t> groups_;
  int parent_death_signal_ = 0;  // a change of ids clears it
};

// Makes a forked child that user for good, without groups or capabilities. Does not allocate.
// Returns false, with errno set, on failure.
bool become_user(const Account& user);

}  // namespace ordain::runner
