// The date that the wall clocks of a cluster show when a run begins.
#pragma once

#include <optional>
#include <string_view>

#include "sim/base/time.h"

namespace ordain::cluster {

inline constexpr const char* kDayOfDefaultDate = "2025-06-15";
inline constexpr const char* kDateForm =
    "a date from 1971 to 2199 in UTC, such as 2030-01-31 or 2030-01-31T23:59:00Z";

// Returns the time from kDefaultDate to this date, or nothing if the text is not of kDateForm.
std::optional<Duration> offset_of_date(std::string_view text);

}  // namespace ordain::cluster
