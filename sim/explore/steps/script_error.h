// The exception of a scripted test (<ordain/script.h>), and the place that it names.
#pragma once

#include <stdexcept>
#include <string>

namespace ordain {

// As a default argument, this is the caller's line. Clang 14 has no std::source_location.
struct ScriptLine {
  static ScriptLine here(const char* path = __builtin_FILE(), int number = __builtin_LINE()) {
    return {path, number};
  }
  const char* file = "";
  int line = 0;
};

class ScriptError : public std::runtime_error {
 public:
  ScriptError(ScriptLine at, const std::string& text)
      : std::runtime_error(at.file + (":" + std::to_string(at.line)) + ": " + text) {}
};

}  // namespace ordain
