// Calls foreign code in this process, and survives its failed assertions and fatal signals.
#pragma once

#include <functional>
#include <string>

namespace ordain::platform {

// Returns "" if `work` returns, and otherwise a predicate such as "crashed with SIGSEGV".
// Exceptions pass through. A crash skips the destructors of the frames in `work`, and the caller
// must not touch the objects that `work` was changing. Crashes elsewhere end the process as before.
std::string run_guarded(const std::function<void()>& work);

// Leaks an object that a crash has left broken, and keeps it reachable for leak detectors.
void abandon(const void* object);

}  // namespace ordain::platform
