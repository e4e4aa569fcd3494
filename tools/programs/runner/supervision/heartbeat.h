// Lets the command obey an interrupt and show progress while a program runs, even within one step.
#pragma once

#include <atomic>

namespace ordain::runner {

// If set, this is called whenever the runner waits for a program, and at least every kLookEvery.
// It may throw, after which that program can only be destroyed.
inline std::atomic<void (*)()> heartbeat_hook = nullptr;

}  // namespace ordain::runner
