#include "protocols/cluster/start_date.h"

#include <array>
#include <chrono>
#include <cstdint>

#include "sim/core/program.h"

namespace ordain::cluster {
namespace {

// Returns the six numbers of a date. Its time, or only the final Z, may be missing.
std::optional<std::array<int32_t, 6>> numbers_of_date(std::string_view text) {
  constexpr std::string_view kPattern = "0000-00-00T00:00:00Z";
  if (text.size() != kPattern.find('T') && text.size() != kPattern.find('Z') &&
      text.size() != kPattern.size())
    return std::nullopt;
  std::array<int32_t, 6> out{};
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
  const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
  if (year <= kEpochYear || year > kLastYear || !date.ok() || hour > 23 || minute > 59 ||
      second > 59)
    return std::nullopt;
  const int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  return seconds(((days * 24 + hour) * 60 + minute) * 60 + second) - Duration{kDefaultDate};
}

}  // namespace ordain::cluster
