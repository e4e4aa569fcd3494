#include "sim/base/stack_frames.h"

#include <gtest/gtest.h>

namespace ordain {
namespace {

std::string folded_text(const StackFrames& frames) {
  std::string out;
  for (const StackFrame& frame : folded_stack(frames)) out += frame.text() + "; ";
  return out;
}

TEST(StackFrames, FoldsTheLibraryOfEachLanguageIntoItsCall) {
  EXPECT_EQ(folded_text({{"futex_wait", "../sysdeps/nptl/futex-internal.h:146"},
                         {"___pthread_mutex_lock", "./nptl/pthread_mutex_lock.c:93"},
                         {"serve", "broker.c:12"},
                         {"??", "/lib/x86_64-linux-gnu/libc.so.6"}}),
            "pthread_mutex_lock; serve at broker.c:12; ");
  EXPECT_EQ(folded_text({{"std::sys::futex_wait", "library/std/src/sys/futex.rs:73"},
                         {"std::sync::Condvar::wait<bool>", "/rustc/5980/library/std/a.rs:1"},
                         {"pool::join", "src/lib.rs:3"},
                         {"core::ops::call_once<(), ()>", "/rustc/5980/library/core/b.rs:2"},
                         {"pool::test", "src/lib.rs:9"}}),
            "std::sync::Condvar::wait; pool::join at src/lib.rs:3; pool::test at src/lib.rs:9; ");
  EXPECT_EQ(folded_text({{"wait", "/usr/lib/python3.11/threading.py:320"},
                         {"__enter__", "/usr/lib/python3.11/threading.py:265"},
                         {"_consume", "/lab/a.py:4"}}),
            "__enter__; _consume at /lab/a.py:4; ");
  EXPECT_EQ(folded_text({{"internal/poll.(*FD).Read", "fd.go:1"},
                         {"net/http.(*Client).Do", "client.go:2"},
                         {"log.TestOfAModuleWithThatName", "a_test.go:3"}}),
            "http.(*Client).Do; log.TestOfAModuleWithThatName at a_test.go:3; ");
}

TEST(StackFrames, WithoutSourcesTheNameShowsTheOwner) {
  EXPECT_EQ(folded_text({{"void std::condition_variable::wait<A>(std::unique_lock<std::mutex>&)"},
                         {"await(std::promise<int>&)"},
                         {"std::rt::lang_start::h0123456789abcdef"},
                         {"_start"}}),
            "std::condition_variable::wait; await(std::promise<int>&); ");
  EXPECT_EQ(folded_text({{"pause", "/lib/libc.so.6"}, {"??"}}), "pause; ??; ");
  EXPECT_EQ(folded_text({{"pause", "/lib/libc.so.6"}}), "pause from /lib/libc.so.6; ");
}

TEST(StackFrames, KnowsTheCallsThatTakeALock) {
  for (const char* call : {"pthread_rwlock_wrlock", "sync.(*RWMutex).RLock", "std::lock_guard"})
    EXPECT_TRUE(StackFrame{call}.takes_lock()) << call;
  for (const char* call : {"clock_nanosleep", "sync.(*Cond).Wait", "Runtime::block_on"})
    EXPECT_FALSE(StackFrame{call}.takes_lock()) << call;
}

}  // namespace
}  // namespace ordain
