// Reads a version of Ordain as a user may write it.
#pragma once

#include <string>

namespace ordain {

// Returns "0.11" for "0.11" or "0.11.0", and "" for a text that is no version.
inline std::string engine_of_release(const std::string& text) {
  if (text.find_first_not_of("0123456789.") != text.npos) return "";
  return text.substr(0, text.find('.', text.find('.') + 1));
}

}  // namespace ordain
