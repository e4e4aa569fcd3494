// Text in lines that fit (Palette::width), broken at blanks. A word that is longer than a line is
// left whole, so that it can be copied.
#pragma once

#include <string>
#include <string_view>

#include "tools/cli/terminal.h"

namespace ordain::cli {

// Each line begins with `indent` and ends.
std::string wrapped(const Palette& palette, std::string_view text, std::string_view indent = "");

// The first line begins with `head` instead of blanks; `head` takes `column` columns or more.
std::string hanging(const Palette& palette, const std::string& head, std::string_view text,
                    size_t column);

size_t line_count(std::string_view text);

// Lines that begin with what they tell: a label, and text to the right of it.
inline constexpr size_t kLabel = 11;
std::string labelled(const Palette& palette, std::string label, std::string_view text);
// A command is never wrapped, so that it can be copied.
std::string labelled_command(const Palette& palette, std::string label, const std::string& command);

// As hanging(), but keeps each short item of a list, and a short parenthesis, on one line.
std::string hanging_list(const Palette& palette, const std::string& head, std::string_view text,
                         size_t column);
std::string labelled_list(const Palette& palette, std::string label, std::string_view text);

// Returns each line of `text` after `head`. If wraps_messages(stream), long lines are wrapped, but
// never inside a command, an option with its value, a quoted name or a leading path.
std::string message_lines(std::FILE* stream, const std::string& head, std::string_view text);

}  // namespace ordain::cli
