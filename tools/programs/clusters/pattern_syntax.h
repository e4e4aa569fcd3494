// Translates a log pattern from Perl's syntax to that of Boost.Regex.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ordain::clusters {

struct NamedGroup {
  std::string name;
  bool is_number = false;  // it is \d+ or [0-9]+
};

struct ScannedPattern {
  std::string text{};                // in Boost's syntax
  std::vector<NamedGroup> groups{};  // each name once
  bool names_bytes = false;          // it has an escape from \x80 to \xff
  bool has_properties = false;       // such as \p{L}
  bool ends_in_literal = false;      // within a set, or after \Q
};

// Throws InputError, without a place, for a construct that is not allowed.
ScannedPattern scan_pattern(std::string_view pattern);

// Returns the pattern that matches exactly this text.
std::string literal_pattern(std::string_view text);

[[noreturn]] void refuse_pattern(const std::string& message, const std::string& suggestion);

}  // namespace ordain::clusters
