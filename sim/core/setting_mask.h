// Masks that select some settings of a configuration: those that a link or disk fault names.
//
// A configuration lists its settings in `static void for_each_setting(visit)`, which calls
// `visit(key, member pointer)` for each. Bit i of a mask selects the i-th of them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ordain {

// Selects the configuration as a whole.
inline constexpr uint32_t kEverySetting = ~uint32_t{0};

// Copies the selected settings from `from` to `to`.
template <class Config>
void copy_settings(const Config& from, uint32_t mask, Config& to) {
  Config::for_each_setting([&](std::string_view, auto member) {
    if ((mask & 1) != 0) to.*member = from.*member;
    mask >>= 1;
  });
}

// Returns the scenario keys of the selected settings.
template <class Config>
std::vector<std::string> setting_keys(uint32_t mask) {
  std::vector<std::string> keys;
  Config::for_each_setting([&](std::string_view key, auto) {
    if ((mask & 1) != 0) keys.emplace_back(key);
    mask >>= 1;
  });
  return keys;
}

// Returns the mask that selects the setting with this key, or 0 if there is none.
template <class Config>
uint32_t setting_bit(std::string_view wanted) {
  uint32_t bit = 1, found = 0;
  Config::for_each_setting([&](std::string_view key, auto) {
    if (key == wanted) found = bit;
    bit <<= 1;
  });
  return found;
}

}  // namespace ordain
