#include "protocols/mapreduce/job/table_reader.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "protocols/mapreduce/job/fields.h"
#include "protocols/mapreduce/job/number.h"
#include "protocols/mapreduce/job/records.h"
#include "protocols/mapreduce/job/table_guess.h"
#include "protocols/mapreduce/job/totals.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/text.h"

namespace ordain::mapreduce {
namespace {

constexpr std::array<std::pair<std::string_view, char>, 6> kSeparatorNames{{{"comma", ','},
                                                                            {"semicolon", ';'},
                                                                            {"tab", '\t'},
                                                                            {"\\t", '\t'},
                                                                            {"pipe", '|'},
                                                                            {"space", ' '}}};

std::string separator_name(char separator) {
  for (const auto& [name, each] : kSeparatorNames) {
    if (each == separator) return "\"" + std::string(name) + "\"";
  }
  return {'"', separator, '"'};
}

char parse_separator(const std::string& text) {
  for (const auto& [name, separator] : kSeparatorNames) {
    if (name == text) return separator;
  }
  if (text.size() == 1 && text != "\"" && text != "\n") return text[0];
  throw InputError("table", {"/separator", "there is no separator \"" + shortened(text, 20) + "\"",
                             "comma, semicolon, tab, pipe, space, or one ASCII character",
                             did_you_mean(text, {"comma", "semicolon", "tab", "pipe", "space"})});
}

// Shows the row with its own separator, and a tab as \t.
std::string quoted_row(const Row& row, char separator) {
  const std::vector<std::string> fields(row.fields.begin(), row.fields.begin() + row.width());
  const std::string between = separator == '\t' ? "\\t" : std::string(1, separator);
  return "\"" + shortened(ordain::join(fields, between), 60) + "\"";
}

std::string fields_text(size_t count) {
  return std::to_string(count) + (count == 1 ? " field" : " fields");
}

std::vector<std::string> header_names(const Row& row) {
  std::vector<std::string> out;
  out.reserve(row.width());
  for (size_t i = 0; i < row.width(); ++i) out.push_back(ascii_lower(row.fields[i]));
  return out;
}

bool is_column_name(const std::string& column) { return !parse_u64(column); }

bool is_called_total(const std::string& label) {
  return label == "total" || label == "totals" || label == "grand total" || label == "subtotal";
}

bool may_label_total(const std::string& label) {
  bool out = label.empty();
  for (const char* part : {"tot", "sum", "som", "gesamt", "overall", "average", "avg", "mean"})
    out = out || label.starts_with(part);
  return out || label.find("total") != label.npos;
}

class TableReader {
 public:
  TableReader(const InputFile& file, const TableFormat& format, FirstHeader& header,
              JobFiles::Origin& origin, EngineRules rules)
      : file_(file),
        format_(format),
        first_header_(header),
        origin_(origin),
        reads_doubtful_(rules.has(quirk::doubtful_inputs_read)) {}

  std::optional<std::string> run() {
    choose_separator(skip_preamble());
    const bool reshaped = format_.header.value_or(false) || format_.skip.value_or(0) > 0 ||
                          format_.total.value_or(false) || format_.decimal == DecimalMark::comma ||
                          !format_.columns.empty();
    if (separator_ == ' ' && !reshaped) return std::nullopt;
    sample_ = sample_rows(text_, separator_, first_line_);
    if (sample_.empty()) return "";
    for (const Row& row : sample_) {
      check_quotes(row);
      width_ = std::max(width_, row.width());
    }
    choose_header();
    choose_columns();
    origin_.separator = separator_;
    origin_.width = width_;
    origin_.decimal = format_.decimal;
    return convert();
  }

 private:
  [[noreturn]] void refuse(uint64_t line, const std::string& setting, const std::string& message,
                           const std::string& remedy) const {
    const std::string place = origin_.name + ", line " + std::to_string(line);
    throw InputError("table", {"/" + setting, place + ": " + message, remedy, ""});
  }
  void doubt(uint64_t line, const std::string& setting, const std::string& message,
             const std::string& remedy) const {
    if (!reads_doubtful_) refuse(line, setting, message, remedy);
  }

  // Skips comments and the lines that "skip" names. Returns the separator of a "sep=;" line, or 0.
  char skip_preamble() {
    char declared = 0;
    Records lines(text_);
    for (std::string_view line; lines.next(line); ++first_line_) {
      const bool declares = line.size() == 5 && line.starts_with("sep=");
      const bool skipped = first_line_ <= format_.skip.value_or(0);
      if (!declares && !skipped && !line.starts_with("# ") && !line.empty()) break;
      if (declares) declared = line.back();
      text_.remove_prefix(std::min(line.size() + 1, text_.size()));
    }
    return declared;
  }

  void choose_separator(char declared) {
    const bool given = !format_.separator.empty() && format_.separator != "auto";
    separator_ = given ? parse_separator(format_.separator) : declared;
    if (separator_ != 0) return;
    const SeparatorGuess guess = guess_separator(text_, file_.source.file);
    separator_ = guess.separator;
    if (guess.rival == 0) return;
    const std::string remedy =
        "set \"separator\" to " + separator_name(guess.rival) + " or " + separator_name(separator_);
    doubt(first_line_, "separator", "two separators fit all rows", remedy);
  }

  void check_quotes(const Row& row) const {
    if (row.malformed.empty()) return;
    refuse(row.line, "separator", std::string(row.malformed),
           "write a quote inside a quoted field as \"\", or set \"separator\" if it is not " +
               separator_name(separator_));
  }

  // Whether the second row has the column names, so that the first is a title or groups them.
  bool starts_with_title() const {
    if (sample_.size() < 3 || separator_ == ' ') return false;
    const Row &first = sample_[0], &second = sample_[1];
    if (first.width() == 1) return second.width() > 1;
    const auto gaps = [&](const Row& row) {
      return width_ - row.width() +
             static_cast<size_t>(
                 std::count(row.fields.begin(), row.fields.begin() + row.width(), ""));
    };
    return gaps(first) > gaps(second) && has_text_above_numbers(std::span(sample_).subspan(1));
  }

  // Returns why the first row may be data, or "".
  std::string sign_of_data() const {
    const Row& first = sample_[0];
    if (has_number(first)) return "it has a number";
    for (const Row& row : std::span(sample_).subspan(1)) {
      if (row.fields[0] == first.fields[0] && !row.fields[0].empty() && row.fields != first.fields)
        return "line " + std::to_string(row.line) + " begins with the same field";
    }
    const bool is_declared = reads_doubtful_ || is_named_like_table(file_.source.file);
    return is_declared || has_text_above_numbers(sample_) ? "" : "all rows are text";
  }

  void choose_header() {
    const Row& first = sample_[0];
    if (!format_.header && !format_.skip && starts_with_title()) {
      doubt(first.line, "skip", quoted_row(first, separator_) + " may be a title above the table",
            "set \"skip\" to " + std::to_string(sample_[1].line - 1) + ", or to 0 if it is not");
    }
    has_header_ = format_.header.value_or(
        std::any_of(format_.columns.begin(), format_.columns.end(), is_column_name));
    if (format_.header || has_header_ || separator_ == ' ') return;
    const std::string sign = sign_of_data();
    has_header_ = sign.empty();
    if (has_header_) return;
    doubt(first.line, "header",
          quoted_row(first, separator_) + " may be a header or data, because " + sign,
          "set \"header\" to true or false");
  }

  size_t find_column(const std::string& column) const {
    const std::vector<std::string>& names = sample_[0].fields;
    const std::string wanted = ascii_lower(column);
    const auto is_wanted = [&](const std::string& name) { return ascii_lower(name) == wanted; };
    const auto matches = has_header_ ? std::count_if(names.begin(), names.end(), is_wanted) : 0;
    if (matches == 1)
      return static_cast<size_t>(std::find_if(names.begin(), names.end(), is_wanted) -
                                 names.begin());
    const uint64_t number = parse_u64(column).value_or(0);
    if (number >= 1 && number <= std::max(width_, names.size())) return number - 1;
    if (width_ == 1 && names.size() == 1) {
      refuse(sample_[0].line, "columns",
             "there is no column \"" + column + "\", because the separator " +
                 separator_name(separator_) + " leaves " + quoted_row(sample_[0], separator_) +
                 " in one field",
             "check \"separator\"");
    }
    refuse(sample_[0].line, "columns",
           (matches > 1 ? "several columns are named \"" : "there is no column \"") + column + "\"",
           "give a number from 1 to " + std::to_string(width_) +
               (has_header_ ? ", or one of " + quoted_row(sample_[0], separator_) : ""));
  }

  // Returns where this file has each column of the input's first header; empty: at the same place.
  std::vector<size_t> align_with_first_header() {
    const Row& row = sample_[0];
    const std::vector<std::string> names = header_names(row);
    if (first_header_.names.empty()) first_header_ = {origin_.name, names};
    const std::vector<std::string>& first = first_header_.names;
    std::map<std::string, size_t> places;
    for (size_t i = 0; i < names.size(); ++i) places.emplace(names[i], i);
    std::vector<size_t> out;
    bool moved = false, renamed = false;
    for (size_t i = 0; i < first.size(); ++i) {
      const auto found = places.find(first[i]);
      const bool differs = i >= names.size() || names[i] != first[i];
      renamed = renamed || (differs && i < names.size());
      if (found == places.end()) continue;
      moved = moved || differs;
      out.push_back(found->second);
      places.erase(found);
    }
    if (moved && out.size() == first.size() && out.size() == names.size()) return out;
    const std::string message =
        "the header " + quoted_row(row, separator_) + " differs from that of " + first_header_.file;
    const std::string remedy = "set \"columns\" to names that all files have";
    if (moved) refuse(row.line, "columns", message, remedy);
    if (renamed && format_.columns.empty())
      doubt(row.line, "columns", message, remedy + ", or to their numbers");
    return {};
  }

  void choose_columns() {
    const std::vector<std::string>& chosen = format_.columns;
    const bool by_name =
        !chosen.empty() && std::all_of(chosen.begin(), chosen.end(), is_column_name);
    std::vector<size_t> order;
    if (has_header_ && !by_name) order = align_with_first_header();
    for (const std::string& column : chosen) {
      const size_t found = find_column(column);
      const bool by_number =
          found < order.size() && ascii_lower(column) != ascii_lower(sample_[0].fields[found]);
      columns_.push_back(by_number ? order[found] : found);
    }
    if (chosen.empty()) columns_ = std::move(order);
  }

  // An unquoted separator in a field moves the following fields to other columns.
  void check_width(const Row& row) const {
    const Row& first = sample_[0];
    const bool fits = row.width() <= first.fields.size() && row.fields.size() >= first.width();
    if (fits || separator_ == ' ' || !has_header_) return;
    refuse(row.line, "header",
           "the row has " + fields_text(row.fields.size()) + ", but line " +
               std::to_string(first.line) + " has " + fields_text(first.width()),
           "quote a field that contains the separator; if rows may differ, set "
           R"("header" to false and "skip" to )" +
               std::to_string(first.line));
  }

  static void append_column(const Row& row, size_t column, std::string& out) {
    std::string_view field;
    if (column < row.fields.size()) field = row.fields[column];
    append_field(field, out);
    out += ' ';
  }

  std::string convert() {
    std::string out;
    std::vector<bool> is_marked;
    std::set<size_t> totals;  // by their position among the records
    RowReader reader(text_, separator_, first_line_);
    Row row;
    if (has_header_) reader.next(row);
    while (reader.next(row)) {
      check_quotes(row);
      // Concatenated files repeat their header.
      if (has_header_ && width_ > 1 && row.fields == sample_[0].fields) continue;
      check_width(row);
      for (const size_t column : columns_) append_column(row, column, out);
      const size_t width = std::max(row.width(), std::min(width_, row.fields.size()));
      for (size_t i = 0; columns_.empty() && i < width; ++i) append_column(row, i, out);
      out.back() = '\n';
      origin_.fields = std::max(origin_.fields, columns_.empty() ? width : columns_.size());
      const std::string label = ascii_lower(row.fields[0]);
      is_marked.push_back(may_label_total(label));
      if (is_called_total(label)) totals.insert(origin_.lines.size());
      origin_.lines.push_back(row.line);
    }
    if (out.empty() || !format_.total.value_or(!reads_doubtful_)) return out;
    totals.merge(find_totals(out, is_marked, separator_ == ';'));
    const size_t last = origin_.lines.size() - 1;
    // Chance may explain such a row, so `total` is no reason to leave it out.
    for (const size_t place : totals) {
      if (is_marked[place] || place == 0 || place == last) continue;
      refuse(origin_.lines[place], "total", "this row may be a total or mean of other rows",
             R"(label each such row "Total" and set "total" to true, or set it to false if all )"
             "rows are data; check " +
                 lines_text(totals));
    }
    if (!format_.total) {
      if (totals.empty()) return out;
      refuse(origin_.lines[*totals.begin()], "total",
             "this row may be a total or mean of other rows",
             "set \"total\" to true to leave out " + lines_text(totals) +
                 ", or to false if all rows are data");
    }
    if (totals.empty()) totals.insert(last);
    if (*totals.begin() != last) origin_.totals = lines_text(totals);
    return without_records(out, totals);
  }

  std::string lines_text(const std::set<size_t>& places) const {
    constexpr size_t kLongestList = 600;
    std::vector<std::string> lines;
    lines.reserve(places.size());
    for (const size_t place : places) lines.push_back(std::to_string(origin_.lines[place]));
    if (lines.size() == 1) return "line " + lines[0];
    return "the " + std::to_string(lines.size()) + " lines " +
           shortened(ordain::join(lines, ", "), kLongestList);
  }

  std::string without_records(std::string_view records, const std::set<size_t>& places) {
    std::string out;
    const auto lines = std::exchange(origin_.lines, {});
    for (size_t i = 0; i < lines.size(); ++i) {
      const std::string_view record = records.substr(0, records.find('\n') + 1);
      records.remove_prefix(record.size());
      if (places.contains(i)) continue;
      out += record;
      origin_.lines.push_back(lines[i]);
    }
    return out;
  }

  const InputFile& file_;
  const TableFormat& format_;
  FirstHeader& first_header_;
  JobFiles::Origin& origin_;
  bool reads_doubtful_;
  std::string_view text_ = file_.text.view();  // from the first row on
  uint64_t first_line_ = 1;
  char separator_ = ' ';
  std::vector<Row> sample_;
  size_t width_ = 0;  // without the last columns if they are empty in the whole sample
  bool has_header_ = false;
  std::vector<size_t> columns_;  // empty: all
};

}  // namespace

std::optional<std::string> read_table(const InputFile& file, const TableFormat& format,
                                      FirstHeader& header, JobFiles::Origin& origin,
                                      EngineRules rules) {
  return TableReader(file, format, header, origin, rules).run();
}

}  // namespace ordain::mapreduce
