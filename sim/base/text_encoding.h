// Turns the bytes of a text file into UTF-8 with LF line ends, however an editor has saved it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ordain {

// The treatment of single bytes that are not text. A history may quote any bytes of a database.
enum class StrayBytes : uint8_t { refuse, keep };

// Decodes UTF-8, or what a byte order mark names, and applies normalize_lines(). Clean text is
// returned without a copy. Throws InputError, with the line, for anything else.
std::string decode_text(std::string bytes, const std::string& source,
                        StrayBytes stray = StrayBytes::refuse);

// Replaces CRLF and CR with LF, and removes a byte order mark from the start of any line, where
// concatenated files have one.
void normalize_lines(std::string& text);

// Removes a terminal's colour codes, except within double quotes, where they are data.
void remove_colours(std::string& text);
// Removes them everywhere.
std::string without_colours(std::string_view text);

// Removes Unicode white space from both ends.
std::string_view trim_white_space(std::string_view text);

}  // namespace ordain
