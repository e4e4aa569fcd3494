// Executes the rest of a command in a forked child, so that the user's code cannot take the report
// with it. Until something crashes, this costs one fork.
//
// The child goes on as the program, and returns to its main(). The parent only passes on signals,
// and ends as the child ends. If the child dies before the command has finished, the parent goes on
// instead: it may fork again, or report the death. A handler that hangs ends the child too.
#pragma once

#include <optional>
#include <string>

#include "sim/platform/handler_guard.h"

namespace ordain::platform {

struct Death {
  std::string cause;        // a predicate, such as "crashed with SIGSEGV"
  std::string user_code{};  // as in CrashNote
  HandlerRecord handlers{};
  bool has_found_failure = false;  // the child has asked may_repeat_failure()
  bool has_reported = false;
  bool has_hung = false;
  bool is_interrupted = false;  // SIGINT or SIGTERM has come before it
};

// Returns nothing in the child. It also returns nothing, without a fork, under a debugger, which
// must stop at the fault; if the process has threads or subprocesses, which a child would lack; and
// after a first command, since each further one would add to the chain of waiting parents.
std::optional<Death> fork_supervised();
bool is_supervised();
// Whether a handler's crash may be left to a further execution of the supervised command. That
// needs a fork, and a file that the user's code has open would get its lines twice or lose its
// position.
bool can_execute_again();
// Call this when the command has finished. The parent then passes on the status that main()
// returns.
void finish_supervision();
// Call this in a process that a supervised child has forked.
void leave_supervision();

// Ask this before a failure is repeated or shrunk. It is false after forbid_repetitions().
bool may_repeat_failure();
void forbid_repetitions(std::string crash);
const std::string& crash_in_repetition();  // empty unless repetitions are forbidden

// A child that runs ahead has crashed in a handler, which explains an earlier death.
void note_repeated_crash();
bool has_repeated_crash();

// Ask this before each write of the command. It is false for the writes that a dead child has made,
// since a later child makes the same ones first.
bool is_new_write();
// The command's last report follows. It is always written.
void begin_last_report();
// Returns whether a dead child has shown the handlers' output of the next run.
bool take_shown_run();
// The same for the output of the first crashing call.
bool take_shown_crash(const std::string& output);

bool is_under_debugger();

}  // namespace ordain::platform
