// Catches a fatal signal or a failed assert() in a node's handler. A child process notes the cause
// and dies. Any other process jumps out of the handler, unless it handles one of the signals
// itself, as a sanitizer does; run_ahead.h then keeps further crashes out of it. Unlike
// run_guarded(), the jump is cheap enough for every event. crash_guard.cc implements both.
#pragma once

#include <cstdint>
#include <string>

#include "sim/platform/handler_record.h"

#ifndef __wasi__
#include <csetjmp>
#endif

namespace ordain::platform {

struct CrashCause {
  std::string what;   // a predicate, such as "crashed with SIGSEGV"
  std::string place;  // " at FILE:LINE" for an assertion
  bool is_hang = false;
};

// Whether a report of UndefinedBehaviorSanitizer in a handler ends a worker or a child.
inline thread_local bool stops_at_undefined_behaviour = true;

#ifdef __wasi__  // a trap cannot be caught
inline void prepare_handler_guard() {}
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
// What a signal handler can record of a crash.
struct CrashNote {
  FixedText<399> what, place;
  int signal = 0;  // 0 if an assertion has failed, or if exit() was called
  uintptr_t address = 0;
  FixedText<128> user_code{};  // such as "the property agreement"; empty in a handler
  bool has_given_up = false;   // the child has ended itself, and nothing has crashed
  bool has_hung = false;

  CrashCause cause() const;
};
// Makes a child write the cause of its death to `note`, before any other signal handler runs.
// Null ends that.
void note_crash_in(CrashNote* note);
// Ends a child that cannot go on.
[[noreturn]] void give_up();
// The same for a child whose handler does not return. A signal handler may call this.
[[noreturn]] void end_hung_child();
// Returns "" unless a fault of the process itself may cause the signal.
std::string_view crash_signal_name(int signal);

enum class CallState : uint8_t { none, begun, sampled };  // the watchdog samples a call

// It is not on the stack, where a handler could overwrite it.
struct HandlerExit {
  CallState call;
  int64_t sampled_at_ns;  // the thread's CPU time at the call's first sample
  sigjmp_buf target;

  bool is_set() const { return call != CallState::none; }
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
    ~Scope() { handler_exit.call = CallState::none; }
  } const scope;
  handler_exit.call = CallState::begun;
  work(arguments...);
  return true;
}
#endif

}  // namespace ordain::platform
