// Lets a subcommand choose which started processes its runs may reuse. This changes no result.
// Everything is inline, because some builds have these subcommands but no launcher.
#pragma once

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string_view>
#include <utility>

namespace ordain::programs {

// Returns whether an environment variable has a value other than "" and "0".
inline bool is_switched_on(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && *value != '\0' && std::string_view(value) != "0";
}

// Makes every restart start a new process, as ORDAIN_COLD_RESTARTS=1 does.
inline std::atomic<bool> restarts_are_cold = false;

// Marks a run that is repeated only if it fails. The step cache stores its steps, but leaves the
// copies of processes to the run's verification.
struct DeferredCopies {
  DeferredCopies() : was_on(std::exchange(is_on, true)) {}
  DeferredCopies(const DeferredCopies&) = delete;
  DeferredCopies& operator=(const DeferredCopies&) = delete;
  ~DeferredCopies() { is_on = was_on; }

  static inline thread_local bool is_on = false;
  bool was_on;
};

// Marks a campaign. Inside this scope, the step cache keeps the steps of the latest shared boot
// (sim/core/shared_boot.h) and a copy of each ready server, but no later steps. Each forked worker
// keeps its own. A RepeatedRuns scope takes precedence.
struct ReadyClusters {
  ReadyClusters() : outer(std::exchange(current, this)) {}
  ReadyClusters(const ReadyClusters&) = delete;
  ReadyClusters& operator=(const ReadyClusters&) = delete;
  ~ReadyClusters() { current = outer; }

  static inline thread_local ReadyClusters* current = nullptr;
  ReadyClusters* outer;
  uint64_t boot = 0;
  std::shared_ptr<void> cache;
};

}  // namespace ordain::programs
