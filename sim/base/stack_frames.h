// Tells a program's own code from that of its language's libraries, for every report that names a
// place in a program.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ordain {

struct StackFrame {
  friend bool operator==(const StackFrame&, const StackFrame&) = default;

  // A frame about which nothing is known, as in a stripped program, counts as the program's own.
  bool is_own() const;
  bool is_in_go_test() const { return place.find("_test.go:") != place.npos; }
  bool takes_lock() const;   // it is such a call at the top of a folded stack
  std::string text() const;  // "serve at broker.c:12"

  std::string function{};
  std::string place{};  // the path of its source, perhaps with ":12", or of its shared library
};
using StackFrames = std::vector<StackFrame>;  // the innermost first

// Returns the library's function that the program has called, if any, and then the program's own
// frames. A stack without these is returned whole.
StackFrames folded_stack(const StackFrames& frames);

// Takes a full name, such as "net/http.(*conn).serve". The sites of stalls depend on the result.
bool is_of_go_library(std::string_view function);

std::string without_brackets(std::string_view name, std::string_view open, std::string_view close);

// Removes the result type, the parameters and Rust's hash from a demangled name.
std::string short_function_name(std::string_view demangled);

}  // namespace ordain
