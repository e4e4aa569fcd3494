// Lets a campaign skip the online linearizability checker in runs that do not need it. Internal.
//
// While a DeferredCheck lives, each RunProperty of its thread only records operations. At the end
// of the run it confirms them if they are linearizable, and it never reports anything. If every
// recorded event is confirmed, the online checker would not have reported anything either.
// Otherwise the run's result means nothing, and the caller must repeat the run without this object.
#pragma once

#include <cstddef>

namespace ordain::check::lin {

class DeferredCheck {
 public:
  // If false, campaigns make every run with the online checker. Their results are the same.
  static inline bool is_allowed = true;
  // Only a forked worker sets this, to shared memory. The flag says whether the process has
  // unconfirmed events, in which case the online checker might have ended the run before a crash.
  static inline bool* published = nullptr;

  DeferredCheck();
  ~DeferredCheck();
  DeferredCheck(const DeferredCheck&) = delete;
  DeferredCheck& operator=(const DeferredCheck&) = delete;
  DeferredCheck(DeferredCheck&&) = delete;
  DeferredCheck& operator=(DeferredCheck&&) = delete;

  static DeferredCheck* current();  // null if there is none

  void note_event();
  void confirm(size_t events);
  bool is_confirmed() const { return unconfirmed_ == 0; }

 private:
  size_t unconfirmed_ = 0;
};

}  // namespace ordain::check::lin
