// Text for people and for JSON borders: durations, ratios, lists, and the nearest known word.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ratio.h"
#include "sim/base/time.h"

namespace ordain {

// Parses "150ms", "1.5 s", "1e-05s", "2 min" or "1m30s", optionally signed. Rounds to nanoseconds;
// refuses overflow, a bare number and an inexact value below a microsecond. In typed_number.cc.
std::optional<Duration> parse_duration(std::string_view text);

// The shortest exact spelling: "150ms", "1.5s", "0s".
std::string format_duration(Duration d);

// For a story's margin: seconds with milliseconds, "  1.204s".
std::string format_seconds(int64_t ns, int width = 0);

// Parses "5%", "20 %", "0.05", "1e-05" or "1/20" without floating point. A decimal that needs a
// denominator beyond 32 bits becomes a close fraction, and never 0. In typed_number.cc.
std::optional<Ratio> parse_ratio(std::string_view text);
std::string format_ratio(Ratio r);

// Decimal or 0x-prefixed hexadecimal, the whole text, in 64 bits.
std::optional<uint64_t> parse_u64(std::string_view text);

std::string hex64(uint64_t value);  // 16 digits
// Cut to at most so many bytes, never within a character, and "..." where something is missing.
std::string shortened(std::string text, size_t most);
std::string join(const std::vector<std::string>& parts, std::string_view separator);

// "NAME=VALUE" or "NAME", split at the first "=".
struct NameAndValue {
  explicit NameAndValue(const std::string& text) : name(text.substr(0, text.find('='))) {
    if (name.size() < text.size()) value = text.substr(name.size() + 1);
  }
  std::string name;
  std::optional<std::string> value;
};

// The known word closest to `word` by Damerau-Levenshtein distance, when close enough to be a typo.
std::optional<std::string> nearest(std::string_view word, const std::vector<std::string>& known);

// "did you mean \"x\"?" or empty.
std::string did_you_mean(std::string_view word, const std::vector<std::string>& known);

}  // namespace ordain
