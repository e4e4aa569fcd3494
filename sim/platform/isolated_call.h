// Calls foreign code in a child process, which may crash, hang or exhaust its memory.
#pragma once

#include <cstddef>
#include <functional>
#include <span>

namespace ordain::platform {

// `work` gets a copy of `result`, and the caller receives whatever it has written when it ends or
// dies. Its output is discarded. Once it has called `note_progress`, it is stopped after 20
// seconds without another call. It runs in this process if no other can be started.
using IsolatedWork = std::function<void(std::span<std::byte> result, void (*note_progress)())>;

#ifdef __wasi__
inline void call_isolated(std::span<std::byte> result, const IsolatedWork& work) {
  work(result, [] {});
}
#else
void call_isolated(std::span<std::byte> result, const IsolatedWork& work);
#endif

}  // namespace ordain::platform
