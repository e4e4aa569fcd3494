// Names a saved failure before it is shrunk. Shrinking gives a user's code scenarios that it has
// never seen, in the command's own process, so the final report may never come.
#pragma once

#include <functional>
#include <string>
#include <utility>

namespace ordain::api {

// Receives the notices of its thread for as long as it exists.
class ShrinkingNotices {
 public:
  explicit ShrinkingNotices(std::function<void(const std::string& line)> print)
      : print_(std::move(print)), outer_(std::exchange(current, this)) {}
  ~ShrinkingNotices() { current = outer_; }
  ShrinkingNotices(const ShrinkingNotices&) = delete;
  ShrinkingNotices& operator=(const ShrinkingNotices&) = delete;

  static void announce(const std::string& property, const std::string& repro) {
    if (current != nullptr)
      current->print_("shrinking a failure of " + property + ", saved as " + repro + "\n");
  }

 private:
  static inline thread_local const ShrinkingNotices* current = nullptr;
  std::function<void(const std::string&)> print_;
  const ShrinkingNotices* outer_;
};

}  // namespace ordain::api
