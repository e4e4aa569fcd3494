// Forwarding header.
#pragma once

#include "protocols/builtin.h"
#include "tools/explorer/lesson/lesson_file.h"

namespace ordain::cli {

using explorer::is_lesson;

inline std::vector<Problem> check_lesson(const std::string& text, const std::string& path) {
  return explorer::check_lesson_file(builtin_registry(), text, path);
}

}  // namespace ordain::cli
