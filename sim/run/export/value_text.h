// The printer of values: "term=1 voters={n1 n3} entries=[{term=1 command=7}]". Words have no
// quotes, and a list of words stands in braces, as a set does. Inside braces, blank members are
// omitted.
#pragma once

#include <string>

#include "sim/base/value_tree.h"

namespace ordain {

enum class Digits : uint8_t {
  exact,        // for traces, for what a story can match, and for programs
  readable,     // "never" for the ends of time, "#2484" for a hash, "check4" for a generated key
  abbreviated,  // any other long number also reads "#2484", unless two would look equal
};

// These cut the text after `limit` bytes.
std::string print_value(ValueRef value, size_t limit = std::string::npos,
                        Digits digits = Digits::exact);
// Prints a value that stands alone: all members of a record without braces, or a label without
// parentheses.
std::string print_fields(ValueRef value, size_t limit = std::string::npos,
                         Digits digits = Digits::exact);

// Shortens printed values to `most` bytes and "...". It cuts between words if it can, and closes
// the brackets that are open: "{term=1 vote={round=2 ...}}".
std::string shortened_values(std::string text, size_t most);

// Returns whether the value is blank, or a record of such values. A key of 0 is a key like any
// other, unless the rest of its record is blank too.
bool says_nothing(ValueRef value);
bool is_set_of_words(ValueRef value);
bool is_long_number(ValueRef value);  // of 16 digits or more

}  // namespace ordain
