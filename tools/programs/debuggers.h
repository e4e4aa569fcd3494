// Chooses and runs gdb, Delve, py-spy or the user's command for a process that the runner released.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/stack_frames.h"
#include "tools/files/warnings.h"
#include "tools/programs/runner/inspection.h"

namespace ordain::programs {

bool has_any_debugger();
bool has_python_debugger();

// Throws InputError if the program of --debugger is missing or, for "", if no debugger is
// installed.
void require_debugger(const std::string& typed);

// Runs the value of --debugger, or for "" the debugger for the process's language. Only the command
// line supplies that value. Returns the exit status. Throws InputError and Interrupted.
int run_debugger(const std::string& typed, const runner::ReleasedProcess& process,
                 const Warn& warn);

struct NodeStack {
  std::string node;
  std::string debugger;
  std::vector<std::string> frames;  // the innermost first: "handle at node.c:12"
  uint64_t seed = 0;                // of the run
};

// Releases the process, and returns the frames of each thread.
// Returns nothing for a shell. Throws if the debugger for the process's language is not installed.
std::vector<StackFrames> stacks_of_all_threads(const runner::Stop& stop);

// Returns one line for each frame.
std::vector<std::string> stack_texts(const StackFrames& frames);

// Returns the frames of the thread that ran last, or nothing if the process is not Python.
std::vector<std::string> python_stack(const runner::ReleasedProcess& process);

struct StackSearch {
  std::optional<NodeStack> stack{};
  std::string missing_debugger{};  // that could have read it: "py-spy (pip install py-spy)"
};

// Calls `run`, and seeks the stack of its first program that a signal or a limit ends.
StackSearch with_stack(uint64_t seed, const std::function<void()>& run, const Warn& warn);

}  // namespace ordain::programs
