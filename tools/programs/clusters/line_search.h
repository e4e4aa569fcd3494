// Regular expressions for log lines. Their work is limited in steps, so no result depends on time.
#pragma once

#include <string>
#include <string_view>

#include "protocols/cluster/log_pattern.h"

namespace ordain::clusters {

// Returns what a placeholder with this value stands for, after this part of a pattern.
std::string pattern_of_value(const std::string& value, std::string_view before);

// Returns whether the pattern spells out a colour code or a carriage return.
bool mentions_control_codes(const std::string& pattern);

// Throws InputError, without a place, if the pattern is malformed, matches every line, or is too
// slow on short sample lines.
cluster::LineSearch compile_search(const std::string& pattern);

}  // namespace ordain::clusters
