// Finds the instructions of an ELF file at which a thread may stall, and names places in its code.
//
// Offsets count from the start of the file. Results depend only on the file's bytes, and are cached
// by its identity, so a path may be a link in /proc.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/programs/runner/code/sanitizer_runtime.h"

namespace ordain::runner {

// A call, an atomic instruction or a `pause`, all of which have at least two bytes.
struct CodeSite {
  uint32_t offset = 0;
  uint8_t first_byte = 0;
  bool synchronises = false;  // it is atomic, or calls a lock, a channel or the C library's I/O
  bool may_switch = false;    // likewise, but Rust's primitives count only where they are called
  bool pauses = false;        // only spin_yields.h uses such a site
};
using CodeSites = std::vector<CodeSite>;  // in ascending order

// Returns "" if programs for this processor have sites. No library or build option changes that.
inline std::string why_no_code_sites() {
#if defined(__x86_64__)
  return "";
#else
  return "Ordain decodes only x86-64 programs";
#endif
}

// Never returns null. Leaves out Go's runtime and standard library, and any bytes that may be data.
// A file that is damaged, unreadable or not for x86-64 has no sites.
std::shared_ptr<const CodeSites> code_sites(const std::string& path, bool omits_sanitizer = false);

std::shared_ptr<const code::SanitizerRuntime> sanitizer_runtime(
    const std::string& path);  // or null

// Where CPython keeps `_PyRuntime`. Data has no offset in the file, so a function marks the place.
struct PythonRuntime {
  uint64_t function = 0;  // its offset
  uint64_t distance = 0, size = 0;
};
std::optional<PythonRuntime> python_runtime(const std::string& path);

struct CodePlace {
  // Returns "flush (store.go:19)", "flush" or "".
  std::string text() const {
    if (function.empty() || file.empty()) return function;
    return function + " (" + file + ":" + std::to_string(line) + ")";
  }

  std::string function{};  // without its package or parameters; empty if unknown
  std::string file{};      // without its folder; empty if unknown
  int line = 0;
  std::string symbol{};        // the full name of the enclosing function; empty if unknown
  uint64_t symbol_offset = 0;  // from that function's start
  bool is_own = true;          // see StackFrame
};

// Inlined code of a standard library is attributed to its caller.
CodePlace code_place(const std::string& path, uint64_t offset);

// Returns the offset of the function with this CodePlace::symbol, if there is exactly one.
std::optional<uint64_t> code_symbol(const std::string& path, const std::string& symbol);

}  // namespace ordain::runner
