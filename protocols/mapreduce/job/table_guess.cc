#include "protocols/mapreduce/job/table_guess.h"

#include <algorithm>
#include <string>

#include "protocols/mapreduce/job/number.h"

namespace ordain::mapreduce {
namespace {

constexpr size_t kSampledRows = 200;

bool is_digit_run(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == text.npos;
}

// How well one separator fits the first rows.
struct SeparatorFit {
  SeparatorFit(std::string_view text, char candidate)
      : separator(candidate), rows(sample_rows(text, candidate, 1)) {
    for (const Row& row : rows) {
      split += row.fields.size() > 1;
      unspaced += row.fields.size() > 1 && !row.spaced;
      regular = regular && row.fields.size() > 1 && row.fields.size() == rows[0].fields.size() &&
                row.malformed.empty();
    }
    regular = regular && !rows.empty();
  }

  char separator;
  std::vector<Row> rows;
  size_t split = 0;     // rows with several fields
  size_t unspaced = 0;  // those of them that make no sense as words between spaces
  bool regular = true;  // all rows have the same number of fields, and several
};

// Whether splitting at white space would move a field to another column. A last field with several
// words does not count: "page<TAB>link link" is the usual form of a list.
bool has_field_unlike_word(const std::vector<Row>& rows) {
  for (size_t column = 0; column + 1 < rows[0].fields.size(); ++column) {
    size_t empty = 0;
    for (const Row& row : rows) {
      if (row.fields[column].find(' ') != std::string::npos) return true;
      empty += row.fields[column].empty();
    }
    if (empty > 0 && empty < rows.size()) return true;  // in all rows: tabs that align columns
  }
  return false;
}

bool is_clearly_table(const SeparatorFit& fit) {
  if (fit.regular && has_text_above_numbers(fit.rows)) return true;
  if (fit.separator == '\t') return fit.regular && has_field_unlike_word(fit.rows);
  return (fit.regular && fit.unspaced > 0) || fit.unspaced * 2 > fit.rows.size();
}

bool has_commas_only_in_numbers(const std::vector<Row>& rows) {
  return std::all_of(rows.begin(), rows.end(), [](const Row& row) {
    return std::all_of(row.fields.begin(), row.fields.end(), [](const std::string& field) {
      return field.find(',') == field.npos || looks_numeric(field);
    });
  });
}

// Chooses among separators that each split the text, in the order tab, semicolon, pipe, comma.
SeparatorGuess best_separator(std::vector<SeparatorFit> fits) {
  std::stable_sort(fits.begin(), fits.end(), [](const SeparatorFit& a, const SeparatorFit& b) {
    return a.regular != b.regular ? a.regular : a.split > b.split;
  });
  const SeparatorFit& best = fits[0];
  if (fits.size() == 1 || !fits[1].regular || best.separator == '\t') return {best.separator};
  if (fits[1].separator == ',' && has_commas_only_in_numbers(best.rows)) return {best.separator};
  return {best.separator, fits[1].separator};
}

}  // namespace

std::vector<Row> sample_rows(std::string_view text, char separator, uint64_t first_line) {
  std::vector<Row> out;
  RowReader reader(text, separator, first_line);
  for (Row row; out.size() < kSampledRows && reader.next(row);) out.push_back(row);
  return out;
}

SeparatorGuess guess_separator(std::string_view text, std::string_view file) {
  const bool named = is_named_like_table(file);
  std::vector<SeparatorFit> fits;
  SeparatorGuess words;
  for (const char separator : {'\t', ';', '|', ','}) {
    SeparatorFit fit(text, separator);
    const bool splits = fit.split * 2 > fit.rows.size() || fit.unspaced > 0;
    if (named ? splits : is_clearly_table(fit)) {
      fits.push_back(std::move(fit));
    } else if (fit.regular && fit.rows.size() > 1 && separator != '\t') {
      words.rival = separator;
    }
  }
  if (!fits.empty()) return best_separator(std::move(fits));
  if (!named) return words;
  const std::vector<Row> rows = sample_rows(text, ',', 1);
  const auto spaced =
      std::count_if(rows.begin(), rows.end(), [](const Row& r) { return r.spaced; });
  if (static_cast<size_t>(spaced) * 2 > rows.size()) return words;
  return {';'};  // a single column, in which a comma separates nothing
}

bool has_number(const Row& row) {
  return std::any_of(row.fields.begin(), row.fields.end(), looks_numeric);
}

bool has_text_above_numbers(std::span<const Row> rows) {
  return std::any_of(rows.begin(), rows.end(), has_number) && !has_number(rows.front());
}

bool is_named_like_table(std::string_view file) {
  std::string name = ascii_lower(file);
  if (name.ends_with(".gz")) name.resize(name.size() - 3);
  return name.ends_with(".csv") || name.ends_with(".tsv") || name.ends_with(".tab") ||
         name.ends_with(".psv");
}

std::string with_decimal_point(std::string_view text) {
  if (text.size() > 100) return "";
  const size_t comma = std::min(text.find(','), text.size());
  std::string out = with_ascii_minus(text.substr(0, comma));
  if (const size_t point = out.find('.'); point != out.npos) {
    const size_t start = out.find_first_not_of("+-");
    if (point == start || point - start > 3 || out[start] == '0') return "";
    for (size_t at = point; at < out.size(); at += 3) {
      if (out[at] != '.' || at + 4 > out.size() || !is_digit_run(out.substr(at + 1, 3))) return "";
      out.erase(at, 1);
    }
  }
  if (comma < text.size()) out.append(".").append(text.substr(comma + 1));
  return Number::parse(out) ? out : "";
}

}  // namespace ordain::mapreduce
