// What the runner must know about a process in order to set breakpoints in it (breakpoints.h).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "tools/programs/runner/code/sanitizer_runtime.h"

namespace ordain::runner {

// An executable part of a file.
struct MappedCode {
  bool has_offset(uint64_t offset) const { return offset - file_offset < end - begin; }
  uint64_t address_of(uint64_t offset) const { return begin + offset - file_offset; }

  uint64_t begin = 0, end = 0, file_offset = 0;
  std::string path{};
  bool is_library = false, has_sanitizer = false;
  std::optional<size_t> file{};  // its number in Stalls, once it may have breakpoints
  size_t changes_applied = 0;    // of that file
};

// An executable part of a file that has a sanitizer's runtime.
struct MappedSanitizer {
  uint64_t begin = 0, end = 0, file_offset = 0;
  std::shared_ptr<const code::SanitizerRuntime> runtime{};
};

// The program's settings that concern SIGTRAP.
struct TrapSignal {
  // The kernel's struct sigaction.
  struct Action {
    uint64_t handler = 0, flags = 0, restorer = 0, mask = 0;
  };

  Action action{};
  uint64_t blocked_by = 0;  // the set of the signals whose handlers block it
};

}  // namespace ordain::runner
