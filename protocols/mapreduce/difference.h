// Words the difference between a job's result and the expected one.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace ordain::mapreduce {

// Returns `missing: "a 1"; duplicated: "b 2"; unexpected: "c 3" and 4 more`, the first line that is
// out of order, or "" for equal lines.
std::string difference_of_lines(std::string_view actual, std::string_view expected);

// Returns `"words" is 9 instead of 7`, or "".
std::string difference_of_counts(const std::map<std::string, uint64_t>& actual,
                                 const std::map<std::string, uint64_t>& expected);

}  // namespace ordain::mapreduce
