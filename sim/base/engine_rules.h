// The order of engine versions, and the rules that a run follows. A saved run keeps the rules of
// the engine that saved it. Code asks for one difference by its name in quirks.h, as in
// `rules.has(quirk::sync_returns_at_once)`, and compares no versions.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

namespace ordain {

// Compares two versions as saved files give them: "0.9" is earlier than "0.10".
constexpr bool is_earlier_engine(std::string_view a, std::string_view b) {
  const auto take_number = [](std::string_view& text) {
    const std::string_view part = text.substr(0, text.find('.'));
    text.remove_prefix(std::min(text.size(), part.size() + 1));
    return std::pair(part.size(), part);  // orders decimal numbers of any length
  };
  while (!a.empty() || !b.empty()) {
    const auto first = take_number(a), second = take_number(b);
    if (first != second) return first < second;
  }
  return false;
}

// A behaviour that old engines had.
struct Quirk {
  uint8_t end;  // the position of the first version without it
};

// One of `kVersions`, the ascending list of the engines that changed rules. The default is the
// last. The list is a parameter so that a test can extend it.
template <const auto& kVersions>
class RulesAmong {
 public:
  // Returns the current rules for a text that names no engine, such as an empty one.
  static constexpr RulesAmong of_engine(std::string_view version) {
    RulesAmong out;
    if (is_earlier_engine(version, "0.1")) return out;
    while (out.position_ > 0 && is_earlier_engine(version, out.name())) --out.position_;
    return out;
  }

  // As a constant, this fails to compile unless the list has the version.
  static constexpr Quirk ended_by(std::string_view version) {
    uint8_t position = 0;
    while (kVersions.at(position) != version) ++position;
    return {position};
  }

  constexpr bool has(Quirk quirk) const { return position_ < quirk.end; }
  // Returns the oldest rules that lack the quirk and are not older than these.
  constexpr RulesAmong without(Quirk quirk) const {
    RulesAmong out;
    out.position_ = std::max(position_, quirk.end);
    return out;
  }

  // These two serve files and reports, and must not decide a run's behaviour.
  constexpr bool are_old() const { return position_ < kLast; }
  constexpr std::string_view name() const { return kVersions.at(position_); }

  friend bool operator==(RulesAmong, RulesAmong) = default;

 private:
  static constexpr uint8_t kLast = kVersions.size() - 1;
  uint8_t position_ = kLast;
};

}  // namespace ordain
