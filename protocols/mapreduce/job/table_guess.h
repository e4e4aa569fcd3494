// Detects a table's separator from its first rows.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "protocols/mapreduce/job/rows.h"

namespace ordain::mapreduce {

// Returns the first rows, as many as the guesses look at.
std::vector<Row> sample_rows(std::string_view text, char separator, uint64_t first_line);

struct SeparatorGuess {
  char separator = ' ';  // ' ': the text is no table
  char rival = 0;        // another separator that fits all rows; 0: none
};
// A file name such as "sales.csv" says that the text is a table. Under any other name it must be
// hard to mistake for words between spaces.
SeparatorGuess guess_separator(std::string_view text, std::string_view file);

// Whether a field looks like a number, a date or an amount.
bool has_number(const Row& row);
// Whether the first row has no number, and a later one has.
bool has_text_above_numbers(std::span<const Row> rows);
// Whether the file's ending, such as ".csv", says that it is a table.
bool is_named_like_table(std::string_view file);

// Returns "1234.5" for "1234,5" and "1.234,5", and "" for a text that is no such number.
std::string with_decimal_point(std::string_view text);

}  // namespace ordain::mapreduce
