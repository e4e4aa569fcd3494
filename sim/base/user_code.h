// Notes which of the user's functions a thread is running, so that a crash can be attributed to it.
// Handlers have their own record (sim/platform/handler_record.h).
#pragma once

#include <string_view>
#include <utility>

namespace ordain::detail {

class UserCode;
inline thread_local const UserCode* running_user_code = nullptr;

class UserCode {
 public:
  explicit UserCode(const char* what)
      : what_(what), outer_(std::exchange(running_user_code, this)) {}
  // The name is asked for only after a crash, because this is on the path of every fact.
  template <class Named>
  UserCode(const char* what, const Named& named) : UserCode(what) {
    named_ = &named;
    name_of_ = [](const void* it) { return static_cast<const Named*>(it)->name(); };
  }
  UserCode(const UserCode&) = delete;
  UserCode& operator=(const UserCode&) = delete;
  ~UserCode() { running_user_code = outer_; }

  std::string_view what() const { return what_; }  // such as "the property"
  std::string_view name() const { return named_ == nullptr ? "" : name_of_(named_); }

 private:
  const char* what_;
  const UserCode* outer_;
  const void* named_ = nullptr;
  std::string_view (*name_of_)(const void*) = nullptr;
};

}  // namespace ordain::detail
