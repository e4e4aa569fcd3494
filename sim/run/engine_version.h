// The engine's version, part of a run's identity: same scenario, same seed, same version, same run.
// It changes whenever any run's digest does.
#pragma once

#include <algorithm>
#include <string_view>
#include <utility>

namespace ordain {

inline constexpr std::string_view kEngineVersion = "0.8";

// Whether `version`, as a saved file gives it ("0.10"), is later than kEngineVersion.
constexpr bool is_newer_engine(std::string_view version) {
  const auto take_number = [](std::string_view& text) {
    const std::string_view part = text.substr(0, text.find('.'));
    text.remove_prefix(std::min(text.size(), part.size() + 1));
    return std::pair(part.size(), part);  // orders decimal numbers of any length
  };
  std::string_view own = kEngineVersion;
  while (!version.empty() || !own.empty()) {
    const auto theirs = take_number(version);
    const auto ours = take_number(own);
    if (theirs != ours) return theirs > ours;
  }
  return false;
}

}  // namespace ordain
