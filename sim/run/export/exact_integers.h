// A second spelling of integers that JavaScript and jq 1.6 would round, such as 64-bit hashes.
#pragma once

#include <string>

namespace ordain {

// Adds the member "exact" to the JSON object in `text`, if the object holds
// integers beyond +-(2^53 - 1). The member maps their JSON pointers to their digits:
// "exact":{"/fields/hash":"18446744073709551615"}. Requires an object as JsonWriter writes it.
void add_exact_integers(std::string& text);

}  // namespace ordain
