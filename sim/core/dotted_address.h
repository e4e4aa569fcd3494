// The text of an IPv4 address.
#pragma once

#include <cstdint>
#include <string>

namespace ordain {

// Returns "10.0.0.1" for 0x0A00'0001.
inline std::string dotted_address(uint32_t address) {
  std::string out = std::to_string(address >> 24);
  for (const int shift : {16, 8, 0}) out += '.' + std::to_string(address >> shift & 0xFF);
  return out;
}

}  // namespace ordain
