// Ends a child process in which one handler call takes too much CPU time.
//
// A timer samples the thread that is running, so a call costs nothing more. The process's parent
// finds `has_hung` in the shared HandlerRecord or CrashNote.
#pragma once

#include "sim/base/time.h"

namespace ordain::platform {

#ifdef __wasi__
inline void limit_handler_calls(Duration /*limit*/) {}
#else

// Call this in each forked child whose parent can report a hang.
void start_watchdog();
void stop_watchdog();

// Sets the limit of the following calls, which a sanitizer extends. It may be kForever.
void limit_handler_calls(Duration limit);
// While this is true, a call hangs if it takes far longer than any that has returned.
void expect_hang(bool is_expected);
// Whether this thread is in a call that has a limit. A signal handler may ask this.
bool is_in_limited_call();
#endif

}  // namespace ordain::platform
