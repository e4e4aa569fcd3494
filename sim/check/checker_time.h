// Marks a history checker's search. It has a budget of steps, so it ends by itself, and its time
// does not count towards the limit after which a campaign reports that the protocol hangs.
#pragma once

namespace ordain::check {

class CheckerTime {
 public:
  // Only a forked worker sets this. It is called when a search begins and when it ends.
  static inline void (*on_change)(bool is_searching) = nullptr;

  CheckerTime() { notify(true); }
  ~CheckerTime() { notify(false); }
  CheckerTime(const CheckerTime&) = delete;
  CheckerTime& operator=(const CheckerTime&) = delete;
  CheckerTime(CheckerTime&&) = delete;
  CheckerTime& operator=(CheckerTime&&) = delete;

 private:
  static void notify(bool is_searching) {
    if (on_change != nullptr) on_change(is_searching);
  }
};

}  // namespace ordain::check
