// Finds the runtime of a sanitizer in an ELF file. GCC links it as a library, and Clang and Go link
// it into the program.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace ordain::runner::code {

// These two take a mangled name. Only the runtime itself calls its internal functions.
bool is_sanitizer_internal(std::string_view function);
bool is_of_sanitizer(std::string_view function);

class SanitizerRuntime {
 public:
  // Returns null if the file has none. It may be stripped, and for any 64-bit processor.
  static std::shared_ptr<const SanitizerRuntime> find(int descriptor);

  // Takes the offset of a system call's instruction. Other code calls the C library or Go's runtime
  // instead, so an instruction in a function without a name is the sanitizer's.
  bool has_call_at(uint64_t offset) const;
  bool has_leak_checker() const { return has_leak_checker_; }

 private:
  using Ranges = std::vector<std::pair<uint64_t, uint64_t>>;  // of offsets, sorted

  Ranges own_, foreign_;
  bool has_leak_checker_ = false;
};

}  // namespace ordain::runner::code
