// Calls foreign code in this process, and survives its failed assertions and fatal signals.
#pragma once

#include <functional>
#include <string>

namespace ordain::platform {

// Returns "" if `work` returns, and otherwise a predicate such as "crashed with SIGSEGV".
// Exceptions pass through. A crash skips the destructors of the frames in `work`, and the caller
// must not touch the objects that `work` was changing. Crashes elsewhere end the process as before.
std::string run_guarded(const std::function<void()>& work);

}  // namespace ordain::platform
