// Keeps a call of exit(0) in a tested protocol or library from looking like a pass.
#pragma once

namespace ordain {

// While it lives, exit() prints an error and ends this process with status 1. A forked worker keeps
// its own status, which its campaign reports.
class ExitGuard {
 public:
  ExitGuard();
  ExitGuard(const ExitGuard&) = delete;
  ExitGuard& operator=(const ExitGuard&) = delete;
  ~ExitGuard();
};

}  // namespace ordain
