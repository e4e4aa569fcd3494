#include "protocols/cluster/start_date.h"

#include <array>
#include <cstdint>

#include "sim/core/program.h"

namespace ordain::cluster {
namespace {

int64_t days_in_year(int64_t year) {
  return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 366 : 365;
}

int64_t days_in_month(int64_t year, int64_t month) {
  constexpr std::array<int64_t, 12> kDays{31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  return kDays.at(static_cast<size_t>(month - 1)) + (month == 2 ? days_in_year(year) - 365 : 0);
}

// Returns the six numbers of a date. Its time, or only the final Z, may be missing.
std::optional<std::array<int64_t, 6>> numbers_of_date(std::string_view text) {
  constexpr std::string_view kPattern = "0000-00-00T00:00:00Z";
  if (text.size() != kPattern.find('T') && text.size() != kPattern.find('Z') &&
      text.size() != kPattern.size())
    return std::nullopt;
  std::array<int64_t, 6> out{};
  for (size_t i = 0, field = 0; i < text.size(); ++i) {
    if (kPattern[i] == '0' && '0' <= text[i] && text[i] <= '9') {
      out.at(field) = out.at(field) * 10 + (text[i] - '0');
    } else if (text[i] == kPattern[i]) {
      ++field;
    } else {
      return std::nullopt;
    }
  }
  return out;
}

}  // namespace

std::optional<Duration> offset_of_date(std::string_view text) {
  constexpr int64_t kEpochYear = 1970, kLastYear = 2199;  // nanoseconds overflow in 2262
  const auto numbers = numbers_of_date(text);
  if (!numbers) return std::nullopt;
  const auto [year, month, day, hour, minute, second] = *numbers;
  if (year <= kEpochYear || year > kLastYear || month < 1 || month > 12 || day < 1 ||
      day > days_in_month(year, month) || hour > 23 || minute > 59 || second > 59)
    return std::nullopt;
  int64_t days = day - 1;
  for (int64_t earlier = kEpochYear; earlier < year; ++earlier) days += days_in_year(earlier);
  for (int64_t earlier = 1; earlier < month; ++earlier) days += days_in_month(year, earlier);
  return seconds(((days * 24 + hour) * 60 + minute) * 60 + second) - Duration{kDefaultDate};
}

}  // namespace ordain::cluster
