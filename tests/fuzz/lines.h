// Splits a fuzz target's input into lines.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace ordain::test {

// Returns at least one line.
inline std::vector<std::string> input_lines(const uint8_t* data, size_t size) {
  std::vector<std::string> out(1);
  for (size_t i = 0; i < size; ++i) {
    if (data[i] == '\n') {
      out.emplace_back();
    } else {
      out.back() += static_cast<char>(data[i]);
    }
  }
  return out;
}

}  // namespace ordain::test
