// Turns the value of --debugger into a shell command. Runs such a command in a process group of its
// own, and kills that group afterwards. The functions that run one throw Interrupted.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <string>

namespace ordain {

// Throws InputError if the program of the typed command is missing.
void require_typed_debugger(const std::string& typed);

// Replaces {pid} and {tid}.
std::string with_process_ids(const std::string& text, pid_t process, pid_t thread);

// A typed command without {pid} or {tid} gets the process's id at its end, unless `start_of` knows
// its program. That function returns the command with Ordain's own arguments, or "".
using DebuggerStart = std::function<std::string(const std::filesystem::path& program)>;
std::string debugger_command(const std::string& typed, pid_t process, pid_t thread,
                             const DebuggerStart& start_of);

// Throws InputError unless the status is 0. `advice` replaces the usual one.
void require_debugger_success(int status, const char* advice = nullptr);

// The command gets Ordain's streams and its terminal, so Ctrl-C reaches only the debugger. Returns
// its exit status, as a shell does.
int run_in_foreground(const std::string& command);

// The command runs in `folder`, which is also its HOME, with no other variable of Ordain's but
// PATH. Returns the standard output that it has written within its limits of time and size.
std::string run_unattended(const std::string& command, const std::filesystem::path& folder);

}  // namespace ordain
