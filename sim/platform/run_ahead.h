// Keeps a handler's crash out of the process that verifies, shrinks or describes the run.
//
// A crash may leave a lock held or the heap destroyed, and a sanitizer ends the process. But runs
// are deterministic, so a forked child can make each call first. There are two rules:
//
// 1. This process makes a call once a child has returned from the same call.
// 2. A call has crashed if a child that was forked just before it dies in it. This process then
//    skips the call, and reports how the child died. A hang (watchdog.h) counts as a crash.
//
// That doubles the cost of a run, so it begins only when a handler has crashed: here, in a worker,
// or in a supervised child (supervisor.h).
#pragma once

#include <atomic>
#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "sim/platform/handler_guard.h"
#include "sim/platform/handler_record.h"

namespace ordain::platform {

#ifdef __wasi__  // a browser has no processes
struct RunAheadScope {};
inline bool is_child_ahead() { return false; }
inline bool are_handlers_watched() { return false; }
inline bool has_blocked_handler() { return false; }
inline uint64_t handler_crashes() { return 0; }
#else

// Marks code that changes nothing outside its process, so that one child can run through all of it.
// Any other call needs a child of its own. The child exits where the outermost scope ends. The
// scope also decides where the handlers' own output goes (handler_output.h).
class RunAheadScope {
 public:
  RunAheadScope();
  RunAheadScope(const RunAheadScope&) = delete;
  RunAheadScope& operator=(const RunAheadScope&) = delete;
  ~RunAheadScope();
};

// Code in a scope must skip the caller's callbacks if this is true.
bool is_child_ahead();
// Call this before forking any other process.
void exit_if_child_ahead();

// From now on, a child runs ahead of every run.
void expect_handler_crashes();
bool expects_handler_crashes();
// Whether a crash in this process has left a handler unable to return, so that runs do not repeat.
bool has_blocked_handler();

// Call this in a forked worker. A handler's crash then ends it, unless it expects crashes.
void become_worker(HandlerRecord& record);
// From now on, each call is written to the handler_record().
void record_handlers();

// If this is true, handlers must be called through call_watched().
inline std::atomic<int> handler_watchers = 0;
inline bool are_handlers_watched() { return handler_watchers.load(std::memory_order_relaxed) > 0; }

struct CallOutcome {
  enum class End : uint8_t {
    returned,
    crashed_here,
    crashed_in_child,
    blocked,  // it was skipped, because it does not return since an earlier crash in this process
  };
  End end = End::returned;
  CrashCause cause{};              // if blocked, `what` describes the earlier crash
  std::vector<std::byte> notes{};  // as the child left them
};

// Applies the two rules to one call. `time` helps to tell calls apart. In the child of the second
// rule, `call` gets zeroed memory for notes; elsewhere it gets none. Exceptions pass through.
using WatchedCall = std::function<void(std::span<std::byte> notes)>;
CallOutcome call_watched(const HandlerName& name, int64_t time, const WatchedCall& call);

// Call this when returns() has been false.
CrashCause record_crash_here(const HandlerName& name);
inline uint64_t handler_crashes() { return handler_record().crashes; }
#endif

// Asks a caller's function whether to stop, which only the parent may do.
inline bool asks_to_stop(const std::function<bool()>& stop) {
  return stop && !is_child_ahead() && stop();
}

}  // namespace ordain::platform
