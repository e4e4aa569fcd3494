// JSON for people: "term=1 voters={n1 n3} entries=[{term=1 command=7}]". Words go without quotes,
// and a list of nothing but words stands in braces, as a set does. What is empty, 0 or false is
// told of the object itself, and not of objects inside it: commands have fields for every function.
#pragma once

#include <string>
#include <string_view>

namespace ordain {

// Of an object, without its own braces; cut after `limit` bytes.
std::string brief(std::string_view json, size_t limit);

}  // namespace ordain
