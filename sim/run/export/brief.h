// JSON for people: "term=1 voters={n1 n3} entries=[{term=1 command=7}]". Words go without quotes,
// and a list of nothing but words stands in braces, as a set does. What is empty, 0 or false is
// told of the object itself, and not of objects inside it: commands have fields for every function.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ordain {

// Of an object, without its own braces; cut after `limit` bytes.
std::string brief(std::string_view json, size_t limit);
// Of any value, with its braces.
std::string brief_value(std::string_view json, size_t limit);
// Returns whether the value is a display name or a summary (sim/base/json_writer.h).
bool is_label(std::string_view json);
// Splits an array into its elements, or an object into its keys and values in turn.
std::vector<std::string_view> json_parts(std::string_view json);

}  // namespace ordain
