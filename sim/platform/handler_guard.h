// Survives a fatal signal or a failed assert() in a node's handler. Unlike run_guarded(), it is
// cheap enough for every event, and it leaves the signals to a process that handles any of them
// itself, as a sanitizer does. crash_guard.cc implements both.
#pragma once

#include <cstdint>
#include <string>

#ifndef __wasi__
#include <csetjmp>
#endif

namespace ordain::platform {

struct CrashCause {
  std::string what;   // a predicate, such as "crashed with SIGSEGV"
  std::string place;  // " at FILE:LINE" for an assertion
};

#ifdef __wasi__  // a trap cannot be caught
inline void prepare_handler_guard() {}
inline CrashCause last_crash() { return {}; }
inline void remember_crash(const std::string& /*description*/) {}
inline uint64_t survived_handler_crashes() { return 0; }
template <class Work, class... Arguments>
bool returns(Work work, Arguments... arguments) {
  work(arguments...);
  return true;
}
#else

// Call this on each thread before its first handler.
void prepare_handler_guard();
// From now on, a handler's crash ends this process.
void disable_handler_guard();
CrashCause last_crash();  // of this thread
// The crash may have corrupted memory. If the process dies later, it prints this description.
void remember_crash(const std::string& description);
uint64_t survived_handler_crashes();

// It is not on the stack, where a handler could overwrite it.
struct HandlerExit {
  bool is_set;
  sigjmp_buf target;
};
inline thread_local HandlerExit handler_exit{};

// The builtins store three words and call nothing, but Clang has them for few targets.
#if defined(__x86_64__) && defined(__linux__)
#define ORDAIN_SET_JUMP(target) __builtin_setjmp(reinterpret_cast<void**>(target))
#define ORDAIN_JUMP(target) __builtin_longjmp(reinterpret_cast<void**>(target), 1)
#else
#define ORDAIN_SET_JUMP(target) sigsetjmp(target, 0)
#define ORDAIN_JUMP(target) siglongjmp(target, 1)
#endif

// Returns false if `work` crashes, which skips its destructors. Exceptions pass through.
// Arguments cost less than captures, because they stay in registers.
template <class Work, class... Arguments>
[[gnu::noinline]] bool returns(Work work, Arguments... arguments) {
  if (ORDAIN_SET_JUMP(handler_exit.target) != 0) return false;
  struct Scope {
    ~Scope() { handler_exit.is_set = false; }
  } const scope;
  handler_exit.is_set = true;
  work(arguments...);
  return true;
}
#endif

}  // namespace ordain::platform
