#include "protocols/mapreduce/job/totals.h"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <numeric>
#include <optional>

#include "protocols/mapreduce/job/records.h"
#include "protocols/mapreduce/job/table_guess.h"
#include "sim/base/decimal.h"
#include "sim/base/int128.h"

namespace ordain::mapreduce {
namespace {

// Evidence is counted in bits: a match that one ordinary table in 2^n has by chance gives about n.
// Small numbers and those near a mean are common, so their matches are discounted. With these
// weights, 1, 2, 3 is data, and 1, 2, 3, 6 is in doubt.
constexpr int kBitsOfDoubt = 7, kBitsOfPlace = 7, kBitsOfLabel = 12;
constexpr int kDiscountOfSum = 2, kDiscountOfMean = 3, kLeastSum = 6, kCostOfLoneRow = 3;

int bits_of(uint64_t number) { return static_cast<int>(std::bit_width(number)); }

struct NumberCell {
  size_t record = 0;
  int64_t value = 0;  // in millionths
  bool is_marked = false;
};

// The numbers that a total may cover.
class Summands {
 public:
  void add(const NumberCell& cell) {
    sum_ += cell.value;
    low_ = std::min(low_, cell.value);
    high_ = std::max(high_, cell.value);
    unit_ = std::gcd(unit_, cell.value);
    has_mark_ = has_mark_ || cell.is_marked;
    nonzero_ += cell.value != 0 ? 1 : 0;
    ++count_;
  }

  uint64_t terms() const { return nonzero_; }
  bool is_only(int64_t value) const { return nonzero_ == 1 && sum_ == value; }

  // Returns the evidence that the cell is their sum or their rounded mean. It is negative if there
  // is none. `place` is what the cell's position adds for a sum.
  int evidence(const NumberCell& cell, bool is_last, int place) const {
    if (nonzero_ < 2 || cell.value == 0) return -1;
    const int label = cell.is_marked && !has_mark_ ? kBitsOfLabel : 0;
    // A running mean, or a sum of mixed signs, gives each earlier row the same chance.
    const int attempts = is_last ? 0 : bits_of(count_);
    const int64_t unit = std::gcd(unit_, cell.value);
    if (sum_ == cell.value) {
      const int64_t size = std::max({high_, -low_, std::abs(cell.value)});
      return label + (size / unit < kLeastSum ? 0 : place) +
             bits_of(static_cast<uint64_t>(size / unit)) - kDiscountOfSum -
             (low_ < 0 && high_ > 0 ? attempts / 2 : 0);
    }
    int64_t digit = 1'000'000;  // the last one that the cell shows
    while (cell.value % digit != 0) digit /= 10;
    const int128 error = 2 * (sum_ - int128{cell.value} * count_);
    if (std::max(error, -error) > int128{digit} * count_) return -1;
    return label + bits_of(static_cast<uint64_t>((high_ - low_) / std::max(unit, digit))) -
           kDiscountOfMean - attempts;
  }

 private:
  int128 sum_ = 0;
  int64_t low_ = INT64_MAX, high_ = INT64_MIN, unit_ = 0;
  uint64_t count_ = 0, nonzero_ = 0;
  bool has_mark_ = false;
};

// One way to divide the cells so far into data and totals.
struct TotalsReading {
  Summands group, all;      // the data since the previous total, and all data
  bool ends_group = false;  // the last cell is a total, and another may follow
  int bits = 0;
  size_t last_total = SIZE_MAX;  // in the list of links
};

struct FoundTotals {
  int bits = kBitsOfDoubt - 1;
  std::set<size_t> records;
};

// Returns SIZE_MAX if several cells are as large.
size_t place_of_largest(const std::vector<NumberCell>& cells) {
  size_t out = SIZE_MAX;
  int64_t most = 0;
  for (size_t i = 0; i < cells.size(); ++i) {
    const int64_t size = std::abs(cells[i].value);
    if (size >= most) out = size > most ? i : SIZE_MAX;
    most = std::max(most, size);
  }
  return out;
}

// The evidence of subtotals adds up. A match far from the end needs more, so that a large table is
// not refused for a coincidence in its first rows.
void search_column(const std::vector<NumberCell>& cells, FoundTotals& best) {
  constexpr size_t kMostReadings = 8;
  std::vector<TotalsReading> readings(1);        // the first has no total
  std::vector<std::pair<size_t, size_t>> links;  // a total's record, and the previous total's link
  size_t best_link = SIZE_MAX;
  const size_t largest = place_of_largest(cells);
  for (size_t i = 0; i < cells.size(); ++i) {
    const size_t rest = cells.size() - 1 - i;
    const bool repeats = i > 0 && cells[i].value == cells[i - 1].value && !cells[i].is_marked;
    std::optional<TotalsReading> next;
    for (TotalsReading& reading : readings) {
      // A sum of three or more stands out if it ends the table, or exceeds all other numbers.
      const bool stands_out = reading.all.terms() > 2 && (rest == 0 || i == largest);
      const int place = stands_out ? kBitsOfPlace + bits_of(rest) : 0;
      int bits = std::max(reading.group.evidence(cells[i], rest == 0, place),
                          reading.all.evidence(cells[i], rest == 0, place));
      if (repeats) bits = std::min(bits, 0);
      // A group may have a single row, but equal neighbours are common in data too.
      const bool is_total = bits >= 0 || reading.group.is_only(cells[i].value);
      if (bits <= 0) bits = rest == 0 ? 0 : -kCostOfLoneRow;
      if (is_total && (!next || reading.bits + bits > next->bits))
        next = {reading.group, reading.all, true, reading.bits + bits, reading.last_total};
      if (reading.ends_group) reading.group = {};
      reading.ends_group = false;
      reading.group.add(cells[i]);
      reading.all.add(cells[i]);
    }
    if (!next) continue;
    links.emplace_back(cells[i].record, next->last_total);
    next->last_total = links.size() - 1;
    if (next->bits - bits_of(rest) > best.bits) {
      best.bits = next->bits - bits_of(rest);
      best_link = next->last_total;
    }
    const auto is_weaker = [](const auto& a, const auto& b) { return a.bits < b.bits; };
    if (readings.size() == kMostReadings)
      readings.erase(std::min_element(readings.begin() + 1, readings.end(), is_weaker));
    readings.push_back(*next);
  }
  if (best_link != SIZE_MAX) best.records.clear();
  for (size_t at = best_link; at != SIZE_MAX; at = links[at].second)
    best.records.insert(links[at].first);
}

}  // namespace

std::set<size_t> find_totals(std::string_view records, const std::vector<bool>& is_marked,
                             bool decimal_commas) {
  constexpr int64_t kLargest = INT64_MAX / 2;  // so that a difference fits
  std::vector<std::vector<NumberCell>> columns;
  Records lines(records);
  std::string_view line;
  for (size_t record = 0; lines.next(line); ++record) {
    for (size_t column = 0; !line.empty(); ++column) {
      const std::string_view field = take_word(line);
      const std::string converted = decimal_commas ? with_decimal_point(field) : "";
      const auto number = parse_fixed_point(converted.empty() ? field : converted, 6);
      if (column == columns.size()) columns.emplace_back();
      if (number && number->value > -kLargest && number->value < kLargest)
        columns[column].push_back({record, number->value, is_marked[record]});
    }
  }
  if (columns.size() > 1) columns[0].clear();  // the key
  FoundTotals best;
  for (std::vector<NumberCell>& cells : columns) {
    search_column(cells, best);
    std::reverse(cells.begin(), cells.end());
    search_column(cells, best);
  }
  return best.records;
}

}  // namespace ordain::mapreduce
