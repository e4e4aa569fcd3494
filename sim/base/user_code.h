// Notes which of the user's functions a thread is running, so that a crash can be attributed to it.
// Handlers have their own record (sim/platform/handler_record.h).
#pragma once

#include <utility>

namespace ordain::detail {

inline thread_local const char* running_user_code = nullptr;  // such as "a property"

class UserCode {
 public:
  explicit UserCode(const char* what) : outer_(std::exchange(running_user_code, what)) {}
  UserCode(const UserCode&) = delete;
  UserCode& operator=(const UserCode&) = delete;
  ~UserCode() { running_user_code = outer_; }

 private:
  const char* outer_;
};

}  // namespace ordain::detail
